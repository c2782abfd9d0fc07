package dev.understudy.lab;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaField;
import com.tngtech.archunit.core.domain.JavaModifier;
import dev.understudy.activeactive.ActiveActiveNode;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.live.Reporter;
import dev.understudy.crdt.MergingNode;
import dev.understudy.display.internal.live.Reporters;
import dev.understudy.election.BullyNode;
import dev.understudy.election.TermBullyNode;
import dev.understudy.fencing.FencedStorage;
import dev.understudy.fencing.LeaseServer;
import dev.understudy.fencing.OpenStorage;
import dev.understudy.fencing.PowerSwitch;
import dev.understudy.raft.RaftNode;
import dev.understudy.replica.HostNode;
import dev.understudy.replication.lesson.LogReplica;
import dev.understudy.text.TextNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A live picture reads a node without a reporter by the names of its fields, as it does a student's. */
@Tag("checks")
class ReportedNodesTest {
  private static final List<String> NAMES =
      List.of("role", "term", "currentTerm", "log", "highestEpoch", "holder");
  private static final List<Class<?>> REPORTED = List.of(
      ActiveActiveNode.class,
      BullyNode.class,
      FencedStorage.class,
      HostNode.class,
      LeaseServer.class,
      LogReplica.class,
      MergingNode.class,
      OpenStorage.class,
      PowerSwitch.class,
      RaftNode.class,
      TermBullyNode.class,
      TextNode.class);

  @Test
  @DisplayName("No node of ours gains or loses a name that the live picture reads, unnoticed")
  void names() {
    Stream<String> found = ArchitectureTest.MAIN.stream()
        .filter(type -> type.isAssignableTo(Node.class))
        .filter(type -> REPORTED.stream().noneMatch(type::isEquivalentTo))
        .flatMap(type -> readableFields(type)
            .map(JavaField::getName)
            .filter(NAMES::contains)
            .distinct()
            .map(name -> type.getSimpleName() + "." + name));
    assertThat(found)
        .as("fields that no Reporter covers: write one, or choose another name")
        .containsExactlyInAnyOrder(
            // A traced role comes first.
            "ElectedReplica.role",
            "Shown.role",
            // These names count only in the own fields of a fence.
            "ForgetfulStorage.highestEpoch",
            "Keeper.holder",
            "LeaderKey.holder",
            // A test's node and the pieces of a game are shown as a student's nodes are.
            "Probe.log",
            "BackedUpServer.log",
            "Vault.log");
  }

  @Test
  @DisplayName("The display lists every reporter")
  void listed() {
    Stream<String> reporters = ArchitectureTest.MAIN.stream()
        .filter(type -> type.isAssignableTo(Reporter.class) && !type.isInterface())
        .filter(type -> type.getModifiers().contains(JavaModifier.PUBLIC))
        .map(JavaClass::getName);
    assertThat(reporters).containsExactlyInAnyOrderElementsOf(Reporters.CLASSES);
  }

  @Test
  @DisplayName(
      "No two modules have a resource of the same name, of which a merged jar would keep one")
  void resources() throws IOException {
    List<Path> names = new ArrayList<>();
    try (Stream<Path> modules = Files.walk(Path.of("../.."), 2)) {
      for (Path root : modules
          .map(it -> it.resolve("src/main/resources"))
          .filter(Files::isDirectory)
          .toList()) {
        try (Stream<Path> files = Files.walk(root)) {
          files.filter(Files::isRegularFile).map(root::relativize).forEach(names::add);
        }
      }
    }
    assertThat(names).isNotEmpty().doesNotHaveDuplicates();
  }

  private static Stream<JavaField> readableFields(JavaClass node) {
    Stream<JavaField> ofState = node.getMethods().stream()
        .filter(method -> method.getName().equals("state"))
        .flatMap(method -> method.getRawReturnType().getFields().stream());
    return REPORTED.stream().anyMatch(node::isAssignableTo)
        ? node.getFields().stream()
        : Stream.concat(node.getFields().stream(), ofState);
  }
}
