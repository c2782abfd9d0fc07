package dev.understudy.sockets.internal.agent;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Fails if a new version of Vert.x changes the internal classes that the agent knows by name. */
class RedirectionTest {
  private static final String CLOSE_FUTURE = "io/vertx/core/internal/CloseFuture";
  private static final String DEPLOYMENT =
      "io/vertx/core/impl/deployment/DefaultDeploymentManager$DeploymentContextImpl";

  @Test
  @DisplayName("The two internal classes that close in hash order get ordered collections")
  void hashOrder() throws IOException {
    assertThat(rewritten(CLOSE_FUTURE)).containsAnyOf("LinkedHash", "newOrderedSet");
    assertThat(rewritten(DEPLOYMENT)).containsAnyOf("LinkedHash", "newOrderedSet");
  }

  @Test
  @DisplayName("Instances start in the order of their creation")
  void instances() throws IOException {
    assertThat(rewritten("io/vertx/core/impl/deployment/DefaultDeployment"))
        .contains("newSetFromMap", Redirection.AMBIENT.displayName());
  }

  /** The bytes of the class file as text, in which the names that it uses can be found. */
  private static String rewritten(String name) throws IOException {
    try (InputStream file = ClassLoader.getSystemResourceAsStream(name + ".class")) {
      ClassModel original = ClassFile.of().parse(file.readAllBytes());
      return new String(Redirection.apply(original, false), ISO_8859_1);
    }
  }
}
