package dev.understudy.sim.junit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.TestTemplate;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Runs a test method that takes a {@link dev.understudy.sim.World} once for each of several seeds.
 *
 * <p>The first seed runs twice. If the two runs differ, the code under test is not deterministic,
 * its failures cannot be replayed, and the test fails.
 *
 * <p>{@code @BeforeEach} and {@code @AfterEach} methods that take a {@code World} get the same one
 * as the test. It is closed after them.
 *
 * <p>A failure names its seed; {@code -Dunderstudy.seed=17} runs only seed 17. It has the same run
 * alone as among the others.
 *
 * <p>With the module {@code understudy-sockets}, the world has sockets from its start, and a failure
 * draws its HTTP requests and answers into {@code target/diagrams}. {@code -Dunderstudy.diagrams}
 * names another folder.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@TestTemplate
@ExtendWith(WorldExtension.class)
public @interface WorldTest {
  /** The number of seeds. */
  int seeds() default 20;

  /** The first seed. The others are the numbers after it. */
  long firstSeed() default 1;
}
