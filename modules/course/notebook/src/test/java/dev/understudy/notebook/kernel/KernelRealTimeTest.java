package dev.understudy.notebook.kernel;

import static dev.understudy.notebook.kernel.KernelClient.json;
import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.notebook.Film;
import dev.understudy.notebook.Notebook;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.zeromq.SocketType;
import org.zeromq.ZContext;
import org.zeromq.ZMQ.Socket;
import tools.jackson.databind.node.ObjectNode;

@Tag("real-time")
@Timeout(600)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class KernelRealTimeTest {
  private Kernel kernel;
  private KernelClient client;

  @BeforeAll
  void start() throws IOException {
    ConnectionFile connection = KernelClient.freePorts();
    kernel = Kernel.start(connection);
    client = new KernelClient(connection);
    client.awaitReady();
  }

  @AfterAll
  void stop() {
    client.close();
    kernel.close();
  }

  @Test
  @DisplayName("The kernel says what it is, and its heart beats")
  void kernelInfo() {
    ObjectNode info = client.ask("kernel_info_request", json());
    assertThat(info.path("protocol_version").asString()).isEqualTo("5.3");
    assertThat(info.path("language_info"))
        .as("as in the notebooks, so that saving one changes nothing")
        .isEqualTo(Notebook.languageInfo());
    assertThat(client.heartbeat("ping")).contains("ping");
  }

  @Test
  @DisplayName("The kernel's messages name one session, which is not that of a client")
  void session() {
    Message request = client.execute("1");
    List<Message> all = client.broadcasts(request);
    client.reply();
    assertThat(all.stream()
            .map(message -> message.header().path("session").asString())
            .distinct())
        .hasSize(1)
        .doesNotContain("", request.header().path("session").asString());
  }

  @Test
  @DisplayName("A cell is announced, prints, shows its value, and the kernel is idle again")
  void execute() {
    Message request = client.execute("System.out.println(\"asked\"); 6 * 7");
    List<Message> all = client.broadcasts(request);
    assertThat(all)
        .extracting(Message::type)
        .containsExactly("status", "execute_input", "stream", "execute_result", "status");
    assertThat(all.get(2).content().path("text").asString()).isEqualTo("asked\n");
    assertThat(all.get(3).content().at("/data/text~1plain").asString()).isEqualTo("42");
    ObjectNode reply = client.reply();
    assertThat(reply.path("status").asString()).isEqualTo("ok");
    assertThat(reply.path("execution_count"))
        .isEqualTo(all.get(1).content().path("execution_count"));
  }

  @Test
  @DisplayName("A moving value is displayed, and a frame replaces it after its cell has ended")
  void frames() {
    Message request = client.execute("dev.understudy.notebook.Film.SHARED");
    List<Message> all = client.broadcasts(request);
    client.reply();
    assertThat(all)
        .extracting(Message::type)
        .containsExactly("status", "execute_input", "display_data", "status");
    Film.SHARED.show("the end");
    Message update = client.nextBroadcast(request);
    assertThat(update.type()).isEqualTo("update_display_data");
    assertThat(update.content().at("/data/text~1plain").asString()).isEqualTo("the end");
    assertThat(update.content().at("/transient/display_id").asString())
        .isNotEmpty()
        .isEqualTo(all.get(2).content().at("/transient/display_id").asString());
  }

  @Test
  @DisplayName("A silent cell announces nothing and counts nothing")
  void silent() {
    client.execute("1");
    int before = client.reply().path("execution_count").asInt();
    Message request = client.send(
        "execute_request",
        json().put("code", "System.out.print(1); display(2); 3").put("silent", true));
    assertThat(client.broadcasts(request))
        .extracting(Message::type)
        .containsExactly("status", "status");
    assertThat(client.reply().path("execution_count").asInt()).isEqualTo(before);
  }

  @Test
  @DisplayName("After an error the requests that wait are aborted, and later ones are served")
  void stopOnError() {
    String source = "new Scanner(System.in).nextLine(); throw new IllegalStateException(\"torn\");";
    Message first =
        client.send("execute_request", json().put("code", source).put("allow_stdin", true));
    client.execute("int neverDeclared = 1;");
    Message later = client.execute("neverDeclared");
    client.type("now both wait");
    assertThat(client.broadcasts(first)).extracting(Message::type).contains("error");
    ObjectNode error = client.reply();
    assertThat(error.path("ename").asString()).isEqualTo("java.lang.IllegalStateException");
    assertThat(error.path("traceback").get(0).asString()).endsWith("IllegalStateException: torn");
    assertThat(client.reply().path("status").asString()).isEqualTo("aborted");
    assertThat(client.reply().path("status").asString()).isEqualTo("aborted");
    assertThat(client.broadcasts(later)).hasSize(2);
    client.execute("1");
    assertThat(client.reply().path("status").asString()).isEqualTo("ok");
  }

  @Test
  @DisplayName("The front end is told why a subclass is gone after an edit of its base class")
  void brokenSubclass() {
    client.execute("class Lamp { void dim() {} }");
    client.execute("class Bright extends Lamp { @Override void dim() {} }");
    client.execute("class Lamp {}");
    client.execute("new Bright()");
    for (int i = 0; i < 3; i++) {
      assertThat(client.reply().path("status").asString()).isEqualTo("ok");
    }
    assertThat(client.reply().path("traceback").toString())
        .contains("dim has @Override", "Change Bright to fit");
  }

  @Test
  @DisplayName("What a cell prints arrives while it runs; an interrupt ends it")
  void interrupt() {
    Message request = client.execute("System.out.print(\"started\"); while (true) {}");
    Message next = client.nextBroadcast(request);
    while (!next.type().equals("stream")) {
      next = client.nextBroadcast(request);
    }
    assertThat(next.content().path("text").asString()).isEqualTo("started");
    assertThat(client.command("interrupt_request", json()).path("status").asString())
        .isEqualTo("ok");
    assertThat(client.reply().path("ename").asString()).isEqualTo("Interrupted");
  }

  @Test
  @DisplayName(
      "A cell that reads asks the front end, or finds the end when the front end does not answer questions")
  void input() {
    String source = "new Scanner(System.in).nextLine()";
    Message request =
        client.send("execute_request", json().put("code", source).put("allow_stdin", true));
    client.type("left paw");
    assertThat(client.broadcasts(request))
        .anyMatch(
            message -> message.content().at("/data/text~1plain").asString().equals("left paw"));
    client.reply();
    client.send("execute_request", json().put("code", source).put("allow_stdin", false));
    assertThat(client.reply().path("ename").asString())
        .isEqualTo("java.util.NoSuchElementException");
  }

  @Test
  @DisplayName("JSON reaches the front end as JSON")
  void jsonAsJson() {
    Message request = client.execute("""
        public class Lag { public Map<String, String> mimeBundle() {
          return Map.of("application/json", "{\\"lag\\": [3, 4]}", "text/plain", "[3, 4]"); } }
        new Lag()""");
    assertThat(client.broadcasts(request))
        .anyMatch(
            message -> message.content().at("/data/application~1json/lag/1").asInt() == 4);
    client.reply();
  }

  @Test
  @DisplayName("What was typed for an interrupted cell does not go to the next one")
  void lateAnswer() {
    String source = "new Scanner(System.in).nextLine()";
    ObjectNode content = json().put("code", source).put("allow_stdin", true);
    client.send("execute_request", content);
    Message first = client.awaitQuestion();
    client.command("interrupt_request", json());
    client.reply();
    client.answer(first, "late");
    Message next = client.send("execute_request", content);
    client.type("in time");
    assertThat(client.broadcasts(next))
        .anyMatch(
            message -> message.content().at("/data/text~1plain").asString().equals("in time"));
    client.reply();
  }

  @Tag("thorough")
  @Test
  @DisplayName("A million lines and a huge value are cut, and the next cell has its own limit")
  void millionLines() {
    List<Message> all = client.broadcasts(client.execute(
        "for (int i = 0; i < 1_000_000; i++) System.out.println(i); \"x\".repeat(1_000_000)"));
    client.reply();
    assertThat(all.stream()
            .mapToInt(one -> one.content().path("text").asString().length())
            .sum())
        .isBetween(200_000, 200_100);
    assertThat(all.get(all.size() - 2).content().at("/data/text~1plain").asString())
        .hasSizeBetween(200_000, 200_100);
    assertThat(client.broadcasts(client.execute("System.out.print(1); display(2); 3")))
        .extracting(Message::type)
        .containsSequence("stream", "display_data", "execute_result");
    client.reply();
  }

  @Test
  @DisplayName("User expressions are evaluated after the cell, each with its own status")
  void userExpressions() {
    ObjectNode request = json().put("code", "int paws = 4;");
    request.putObject("user_expressions").put("bad", "paws / 0").put("good", "paws + 1");
    ObjectNode reply = client.ask("execute_request", request);
    assertThat(reply.at("/user_expressions/bad/status").asString()).isEqualTo("error");
    assertThat(reply.at("/user_expressions/good/data/text~1plain").asString()).isEqualTo("5");
  }

  @Test
  @DisplayName("A comm is closed at once, with the data that the protocol requires")
  void comm() {
    Message closed =
        client.broadcasts(client.send("comm_open", json().put("comm_id", "c"))).get(1);
    assertThat(closed.content().toString()).isEqualTo("{\"comm_id\":\"c\",\"data\":{}}");
  }

  @Test
  @DisplayName("The first broadcast is the status \"starting\", which belongs to no request")
  void starting() {
    try (ZContext context = new ZContext()) {
      Socket sender = context.createSocket(SocketType.PAIR);
      Socket receiver = context.createSocket(SocketType.PAIR);
      sender.bind("inproc://iopub");
      receiver.connect("inproc://iopub");
      Wire wire = new Wire("key");
      assertThat(new Broadcast(wire, sender, Message.unasked()).sendOne()).isTrue();
      Message first = wire.receive(receiver).orElseThrow();
      assertThat(first.content().path("execution_state").asString()).isEqualTo("starting");
      assertThat(first.parent().size()).isZero();
    }
  }

  @Test
  @DisplayName("Questions about a source count in characters as people do")
  void questions() {
    ObjectNode completion =
        client.ask("complete_request", json().put("code", "\"😀\".toUp").put("cursor_pos", 8));
    assertThat(completion.path("matches"))
        .extracting(Object::toString)
        .contains("\"toUpperCase(\"");
    assertThat(completion.path("cursor_start").asInt()).isEqualTo(4);
    assertThat(completion.path("cursor_end").asInt()).isEqualTo(8);
    assertThat(client
            .ask("is_complete_request", json().put("code", "class A {"))
            .path("status")
            .asString())
        .isEqualTo("incomplete");
    ObjectNode inspection =
        client.ask("inspect_request", json().put("code", "\"a\".isBlank(").put("cursor_pos", 12));
    assertThat(inspection.at("/data/text~1plain").asString())
        .startsWith("boolean String.isBlank()");
    assertThat(client.ask("history_request", json()).path("history").size()).isZero();
    assertThat(client.ask("comm_info_request", json()).path("comms").size()).isZero();
  }
}
