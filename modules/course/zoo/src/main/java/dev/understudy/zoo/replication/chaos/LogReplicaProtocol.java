package dev.understudy.zoo.replication.chaos;

import dev.understudy.chaos.Sometimes;
import dev.understudy.chaos.Subject;
import dev.understudy.chaos.Within;
import dev.understudy.chaos.keyvalue.KeyValueProtocol;
import dev.understudy.chaos.keyvalue.KeyValueSubject;
import dev.understudy.cluster.Cluster;
import dev.understudy.replication.Mode;
import dev.understudy.replication.Operator;
import dev.understudy.replication.ReplicationMessage;
import dev.understudy.replication.lesson.LogReplica;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * {@link LogReplica} in this mode, and two operators who promote leaders and do not know of each
 * other.
 */
public record LogReplicaProtocol(Mode mode) implements KeyValueProtocol {
  private static final Duration PATIENCE =
      Duration.ofMinutes(1); // of a promotion, when all is healed

  /** One for each mode in which clients are answered although a member stays broken. */
  public static List<Subject> all() {
    return Stream.of(Mode.ASYNC, Mode.QUORUM)
        .<Subject>map(mode -> new KeyValueSubject(
            "log-replica-" + mode.name().toLowerCase(Locale.ROOT), new LogReplicaProtocol(mode)))
        .toList();
  }

  @Override
  public List<Class<?>> messages() {
    return List.of(ReplicationMessage.class);
  }

  @Override
  public List<String> helpers() {
    return List.of("operator", "rival");
  }

  @Override
  public boolean keepsAcknowledgedWrites() {
    return mode != Mode.ASYNC;
  }

  @Override
  public Members start(Cluster cluster, List<String> nodes, Sometimes sometimes) {
    cluster.start(() -> new LogReplica(mode), nodes.toArray(String[]::new));
    return new Replicas(cluster, helpers());
  }

  /** It checks itself that no committed entry is removed, and stops if one is. */
  private static final class Replicas implements Members {
    private final Cluster cluster;
    private final SortedMap<String, Operator> operators = new TreeMap<>();
    private final SortedMap<String, Future<String>> promotions = new TreeMap<>();

    Replicas(Cluster cluster, List<String> names) {
      this.cluster = cluster;
      for (String name : names) {
        operators.put(name, cluster.join(name, new Operator()));
        promotions.put(name, Future.succeededFuture(""));
      }
    }

    @Override
    public Object content(String node) {
      return cluster.state(node, LogReplica.State.class).log();
    }

    /** An operator does one thing at a time. */
    @Override
    public void help(String helper, Duration delay) {
      if (promotions.get(helper).isComplete()) {
        promotions.put(helper, operators.get(helper).promoteAfter(delay));
      }
    }

    @Override
    public void recover(List<String> core) {
      Within within = new Within(cluster, PATIENCE);
      promotions.values().forEach(promotion -> within.await(promotion, "KV2 a promotion ends"));
      help("operator", Duration.ZERO);
      within.await(promotions.get("operator"), "KV2 a leader is promoted");
    }
  }
}
