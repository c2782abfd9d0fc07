package dev.understudy.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** In a simulation, too, a node ends with the verticle that has deployed it. */
class NodeOwnerScenarioTest extends WithCluster {
  /** Deploys one client itself, and one from a verticle of its own. */
  private final class Host extends Node {
    private Future<String> job;

    @Override
    protected Handlers handlers() {
      return Handlers.of();
    }

    @Override
    protected void onStart() {
      cluster.deploy("of node", new Client());
      job = vertx.deployVerticle(context -> cluster.deploy("of job", new Client()));
    }

    Future<Void> endJob() {
      return begin(done -> vertx.undeploy(job.result()).onComplete(done));
    }
  }

  private final Host host = new Host();

  @BeforeEach
  void start() {
    cluster.start(() -> host, "athens");
    cluster.runUntil(() -> host.job.succeeded() && cluster.isRunning("of node"));
  }

  @Test
  @DisplayName("A node ends when its verticle is undeployed")
  void undeployed() {
    cluster.await(host.endJob());
    assertThat(cluster.isRunning("of job")).isFalse();
    assertThat(cluster.isRunning("of node")).isTrue();
  }

  @Test
  @DisplayName("Nodes end when the machine of their verticles crashes")
  void crashed() {
    cluster.crash("athens");
    cluster.runFor(Duration.ofSeconds(1));
    assertThat(cluster.isRunning("of job")).isFalse();
    assertThat(cluster.isRunning("of node")).isFalse();
  }

  @Test
  @DisplayName("A closed simulation still shows them as they were")
  void closed() {
    cluster.close();
    assertThat(cluster.isRunning("of job")).isTrue();
  }
}
