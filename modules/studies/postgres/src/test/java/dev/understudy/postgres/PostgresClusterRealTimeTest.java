package dev.understudy.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Needs PostgreSQL. */
@Tag("real-time")
@Timeout(600)
class PostgresClusterRealTimeTest {
  private static final String CANCEL_WAIT =
      "select pg_cancel_backend(pid) from pg_stat_activity where wait_event = 'SyncRep'";

  @Test
  @Tag("thorough")
  @DisplayName("With ANY 2 a commit really waits for the second standby")
  void waits(@TempDir Path folder) throws Exception {
    try (PostgresCluster cluster = new PostgresCluster(Needed.postgres(), folder, 2)) {
      List<Long> pids = cluster.start();
      ProcessHandle.of(pids.get(2)).orElseThrow().destroyForcibly();
      try (Connection writer = cluster.connect();
          Connection watcher = cluster.connect();
          Statement write = writer.createStatement();
          Statement watch = watcher.createStatement()) {
        while (!hasRow(watch, "select 1 from pg_stat_replication having count(*) = 1")) {
          Thread.sleep(10);
        }
        FutureTask<Boolean> commit = new FutureTask<>(() -> write.execute("create table toys ()"));
        new Thread(commit).start();
        while (!hasRow(watch, CANCEL_WAIT)) {
          assertThat(commit).isNotDone();
          Thread.sleep(10);
        }
        assertThat(commit.get()).isFalse();
      }
    }
  }

  private static boolean hasRow(Statement watch, String query) throws Exception {
    try (ResultSet rows = watch.executeQuery(query)) {
      return rows.next();
    }
  }
}
