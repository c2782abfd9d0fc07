package dev.understudy.notebook.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.http.Accounts;
import java.io.IOException;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@Tag("real-time")
@Timeout(600)
@EnabledOnOs(OS.LINUX)
class CallerGuardRealTimeTest {
  @Test
  @DisplayName("Another account gets no byte from any port, and the kernel then serves its own")
  void otherAccount() throws IOException {
    ConnectionFile ports = KernelClient.freePorts();
    AtomicBoolean isOwn = new AtomicBoolean();
    try (var _ = Kernel.start(ports, new Accounts(_ -> isOwn.get()))) {
      for (int port : List.of(
          ports.iopubPort(),
          ports.shellPort(),
          ports.controlPort(),
          ports.stdinPort(),
          ports.heartbeatPort())) {
        try (Socket other = new Socket(ports.ip(), port)) {
          assertThat(other.getInputStream().read())
              .as("the first byte of a greeting")
              .isEqualTo(-1);
        }
      }
      isOwn.set(true);
      try (KernelClient own = new KernelClient(ports)) {
        own.awaitReady();
        assertThat(own.heartbeat("ping")).contains("ping");
      }
    }
  }
}
