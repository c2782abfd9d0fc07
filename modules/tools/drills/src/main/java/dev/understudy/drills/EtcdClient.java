package dev.understudy.drills;

import java.time.Duration;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.concurrent.CompletableFuture;

/**
 * What drills use of etcd's gRPC client. Its libraries are large, so only the module {@code
 * benchmarks} has them, and it is found at run time. Each call goes to the member at an endpoint, {@code
 * HOST:PORT}, and fails if that does not answer within the limit.
 */
public interface EtcdClient extends AutoCloseable {
  /** A new client; empty if the benchmarks are not on the class path. */
  static Optional<EtcdClient> load() {
    return ServiceLoader.load(EtcdClient.class).findFirst();
  }

  /** Sets a key. */
  CompletableFuture<?> put(String endpoint, String key, String value, Duration limit);

  /** Reads a key linearizably, which a member does only when it has caught up. */
  CompletableFuture<?> get(String endpoint, String key, Duration limit);

  /** Whether this member leads. */
  CompletableFuture<Boolean> leads(String endpoint, Duration limit);

  @Override
  void close();
}
