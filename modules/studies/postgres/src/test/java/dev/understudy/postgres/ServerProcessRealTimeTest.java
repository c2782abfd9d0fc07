package dev.understudy.postgres;

import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** A shell stands in for the server, so this needs no PostgreSQL. */
@DisabledOnOs(OS.WINDOWS)
@Timeout(600)
class ServerProcessRealTimeTest {
  @Test
  @DisplayName("A server that ends before it is ready is reported with its log, and not waited for")
  void endsEarly() {
    List<String> command = List.of("sh", "-c", "echo starting; echo the port is taken >&2; exit 1");
    ServerProcess server = new ServerProcess(command, Map.of());
    assertThatIllegalStateException()
        .isThrownBy(() -> server.awaitLog("ready"))
        .withMessageContainingAll("the server has ended", "the port is taken");
  }
}
