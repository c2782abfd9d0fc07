package dev.understudy.blueprint;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.activeactive.ConflictStrategy;
import dev.understudy.cluster.Client;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.WithCluster;
import dev.understudy.cluster.internal.CausalText;
import dev.understudy.storage.Command;
import java.util.ArrayList;
import java.util.List;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** A member cannot tell the tasks of one client apart, so it warns where that can lose a write. */
@Isolated("it reads the log, which all clusters share")
class SharedClientScenarioTest extends WithCluster {
  private final List<String> warnings = new ArrayList<>();
  private final Logger log = Logger.getLogger(Cluster.class.getName());

  @BeforeEach
  void listen() {
    log.setFilter(entry -> !warnings.add(entry.getMessage()));
  }

  @AfterEach
  void stopListening() {
    log.setFilter(null);
  }

  private void start(ConflictStrategy conflicts) {
    Blueprint.activeActive(conflicts).start(cluster, "a", "b");
  }

  private void writeBack(Client client, String wishOfRead) {
    cluster.await(client.execute(new Command.Get("cart"), wishOfRead));
    assertThat(cluster.await(client.put("cart", "bear")).isOk()).isTrue();
  }

  @Test
  @DisplayName("A concurrent client that writes a key back draws one warning, with what is safe")
  void warnsOnce() {
    start(new ConflictStrategy.Merge(String::concat));
    Client web = cluster.join("web", Client.concurrent());
    writeBack(web, "");
    writeBack(web, "");
    writeBack(cluster.join("other", Client.concurrent(Client.DEADLINE, 1, List.of("b"))), "");
    assertThat(warnings)
        .singleElement()
        .asString()
        .contains("'web'", "a client for each task", "Read and Write", "Shopper");
  }

  @Test
  @DisplayName("A client of one task, an append, a blind write and the HTTP interface draw none")
  void safeUses() {
    start(new ConflictStrategy.Siblings());
    writeBack(cluster.client("alice"), "");
    writeBack(cluster.join("http", Client.concurrent()), CausalText.READ);
    Client web = cluster.join("web", Client.concurrent());
    cluster.await(web.get("cart"));
    cluster.await(web.append("cart", ",owl"));
    cluster.await(web.put("pet", "owl"));
    assertThat(warnings).isEmpty();
  }

  @Test
  @DisplayName("Last writer wins promises no task its write, and so draws none")
  void lastWriterWins() {
    start(ConflictStrategy.LastWriterWins.BY_HYBRID_CLOCK);
    writeBack(cluster.join("web", Client.concurrent()), "");
    assertThat(warnings).isEmpty();
  }
}
