package dev.understudy.managers;

import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.core.EntryEvent;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.map.IMap;
import com.hazelcast.map.listener.EntryAddedListener;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("real-time")
@Tag("thorough")
class VertxHaRealTimeTest {
  @Test
  @DisplayName("A process publishes its address again after the others have deleted it")
  void deletedAddress() throws Exception {
    Vertx vertx = VertxHa.joinAsClient(List.of("127.0.0.1:" + freePort()));
    try {
      IMap<String, Object> addresses =
          Hazelcast.getAllHazelcastInstances().iterator().next().getMap("__vertx.nodeInfo");
      String own = addresses.keySet().iterator().next();
      var added = new CompletableFuture<EntryEvent<String, Object>>();
      addresses.addEntryListener((EntryAddedListener<String, Object>) added::complete, false);
      addresses.delete(own);
      assertThat(added.get(2, TimeUnit.MINUTES).getKey()).isEqualTo(own);
    } finally {
      vertx.close().await();
    }
  }

  private static int freePort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }
}
