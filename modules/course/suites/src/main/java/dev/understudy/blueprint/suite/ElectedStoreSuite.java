package dev.understudy.blueprint.suite;

import dev.understudy.blueprint.scenario.BlueprintScenarios;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Node;
import dev.understudy.coach.Exercise;
import dev.understudy.coach.Trial;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.TestReporter;

/** The finale of an exercise about elections: the learner's class runs a store. It has no points. */
@Tag(Exercise.FINALE)
@TestMethodOrder(OrderAnnotation.class)
public abstract class ElectedStoreSuite {
  /** A new node that reports its role. */
  protected abstract Node election();

  /** Comes first, because here a failure costs no waiting, and the judge finds an endless loop. */
  @Test
  @Order(1)
  @DisplayName("the rehearsal in virtual time")
  void rehearsal() {
    Trial.withSeeds(1, cluster -> BlueprintScenarios.failover(cluster, this::election));
  }

  @Test
  @Order(2)
  @DisplayName("the run on event loops")
  void onEventLoops(TestReporter reporter) {
    try (Cluster cluster = Cluster.local()) {
      reporter.publishEntry(
          String.join("\n", BlueprintScenarios.failover(cluster, this::election)));
    }
  }
}
