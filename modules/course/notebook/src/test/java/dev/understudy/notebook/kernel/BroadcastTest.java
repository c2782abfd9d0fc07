package dev.understudy.notebook.kernel;

import static dev.understudy.notebook.kernel.KernelClient.json;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.zeromq.SocketType;
import org.zeromq.ZContext;
import org.zeromq.ZMQ.Socket;

class BroadcastTest {
  private static final Map<String, String> FRAME = Map.of("text/plain", "x".repeat(1_000));

  private final ZContext context = new ZContext();
  private final Wire wire = new Wire("key");
  private final Socket sender = context.createSocket(SocketType.PAIR);
  private final Socket receiver = context.createSocket(SocketType.PAIR);
  private final Broadcast broadcast = new Broadcast(wire, sender, Message.unasked(), 2_500);

  @BeforeEach
  void connect() {
    sender.bind("inproc://iopub");
    receiver.connect("inproc://iopub");
  }

  @AfterEach
  void close() {
    context.close();
  }

  private void begin(String cell) {
    Message request = Message.unasked().reply("execute_request", json());
    request.metadata().put("cellId", cell);
    broadcast.printFor(request);
  }

  /** The messages since the last call: the id for an update, and the type for any other. */
  private List<String> sent() {
    List<String> all = new ArrayList<>();
    while (broadcast.sendOne()) {
      Message next = wire.receive(receiver).orElseThrow();
      String id = next.content().at("/transient/display_id").asString();
      all.add(next.type().equals("update_display_data") ? id : next.type());
    }
    return all;
  }

  @Test
  @DisplayName("No frame is sent for an output that was never shown, or whose cell has run again")
  void gone() {
    for (List<String> cellAndId :
        List.of(List.of("a", "old"), List.of("", "nameless"), List.of("a", "new"))) {
      begin(cellAndId.get(0));
      broadcast.onDisplay(cellAndId.get(1), FRAME);
    }
    begin("");
    sent();
    List.of("old", "nameless", "new", "unknown").forEach(id -> broadcast.onUpdate(id, FRAME));
    assertThat(sent()).containsExactly("nameless", "new");
  }

  @Test
  @DisplayName("Frames between cells end at a limit, with a notice, and go on with the next cell")
  void unattended() {
    begin("a");
    broadcast.onDisplay("id", FRAME);
    sent();
    sendFive();
    assertThat(sent()).as("while the cell runs").hasSize(5);
    broadcast.endCell();
    sendFive();
    assertThat(sent()).containsExactly("id", "id", "id", "stream");
    begin("b");
    sendFive();
    assertThat(sent()).hasSize(5);
  }

  private void sendFive() {
    for (int i = 0; i < 5; i++) {
      broadcast.onUpdate("id", FRAME);
    }
  }
}
