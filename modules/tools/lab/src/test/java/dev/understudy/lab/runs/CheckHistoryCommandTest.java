package dev.understudy.lab.runs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.lab.CommandLineOnTrial;
import dev.understudy.lab.InEmptyProject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

class CheckHistoryCommandTest extends InEmptyProject {
  private static final String LOG = """
      INFO  jepsen.util - 0\t:invoke\t:write\t1
      INFO  jepsen.util - 0\t:ok\t:write\t1
      INFO  jepsen.util - 1\t:invoke\t:write\t2
      INFO  jepsen.util - 1\t:ok\t:write\t2
      INFO  jepsen.util - 2\t:invoke\t:read\tnil
      INFO  jepsen.util - 2\t:ok\t:read\t2
      """;

  private CommandLineOnTrial.Result check(String text, String... options) throws IOException {
    Path file = Files.writeString(folder.resolve("history.log"), text);
    return lab.call(Stream.concat(Stream.of("check-history", file.toString()), Stream.of(options))
        .toArray(String[]::new));
  }

  @Test
  @DisplayName("An order was found: linearizable, and nothing more")
  void linearizable() throws IOException {
    var result = check(LOG, "--model", "cas-register");
    assertThat(result.status()).isEqualTo(0);
    assertThat(result.out()).isEqualTo("linearizable\n");
  }

  @Test
  @DisplayName("There is none: the first line says so, then come the operations that do not fit")
  void notLinearizable() throws IOException {
    var result = check(LOG.replace(":read\t2", ":read\t1"), "--model", "cas-register");
    assertThat(result.status()).isEqualTo(1);
    assertThat(result.out()).isEqualTo("""
            not linearizable
            No order explains these operations of key 'register', whatever came of all others; \
            without any one of them there is an order:
              lines 3 and 4, process 1: wrote 2
              lines 5 and 6, process 2: read 1
            """);
  }

  @Test
  @DisplayName("A key or a value cannot clear the screen or add a line, whatever the verdict")
  void visible() throws IOException {
    String edn = """
        {:process 0, :type :invoke, :f :get, :key "a\\nlinearizable\u001b[2J", :value nil}
        {:process 0, :type :ok, :f :get, :key "a\\nlinearizable\u001b[2J", :value "\u001b]0;x"}
        """;
    String no = check(edn, "--model", "kv-append").out();
    assertThat(no.lines()).hasSize(3);
    assertThat(no)
        .contains("of key 'a\\nlinearizable\\u001b[2J',", "got \"\\u001b]0;x\"")
        .doesNotContain("\u001b");
  }

  @Test
  @DisplayName("Given up is unknown, with the reason and what to do, and never yes")
  void unknown() throws IOException {
    var result = check(LOG, "--model", "cas-register", "--steps", "1");
    assertThat(result.status()).isEqualTo(3);
    assertThat(result.out())
        .isEqualTo("unknown\nkey 'register' was given up after 1 steps; --steps allows more\n");
  }

  @Test
  @DisplayName("As JSON it is one object with the same verdict")
  void json() throws IOException {
    var no = check(LOG.replace(":read\t2", ":read\t1"), "--model", "cas-register", "--json");
    JsonNode object = no.json();
    assertThat(no.status()).isEqualTo(1);
    assertThat(object.get("schema").asString()).isEqualTo("understudy-check-history-1");
    assertThat(object.get("verdict").asString()).isEqualTo("not linearizable");
    assertThat(object.get("smallest").asBoolean()).isTrue();
    assertThat(object.get("part").findValuesAsString("where"))
        .containsExactly("lines 3 and 4", "lines 5 and 6");
    var yes = check(LOG, "--model", "cas-register", "--json");
    assertThat(yes.json().get("verdict").asString()).isEqualTo("linearizable");
    var unknown = check(LOG, "--model", "cas-register", "--json", "--steps", "1");
    assertThat(unknown.json().get("reason").asString())
        .isEqualTo("key 'register' was given up after 1 steps");
  }

  @Test
  @DisplayName("What the clients of a scenario saw can be written down and judged")
  void ofScenario() {
    String file = folder.resolve("seen.jsonl").toString();
    assertThat(lab.call("sim", "quorum-failover", "--history", file).status()).isEqualTo(0);
    var result = lab.call("check-history", file, "--model", "store");
    assertThat(result.out()).isEqualTo("linearizable\n");
  }

  @Test
  @DisplayName("Bad input: one line with the file, the line and what was expected")
  void badInput() throws IOException {
    check(LOG).assertRefused("which model? Give --model with one of cas-register, kv-append, lock");
    check(LOG, "--model", "queue").assertRefused("there is no model 'queue'");
    check(LOG, "--model", "lock")
        .assertRefused("history.log: line 1: 'write' is no operation of lock");
    check(LOG + "junk", "--model", "cas-register")
        .assertRefused("history.log: line 7: expected a line such as");
    check("", "--model", "lock").assertRefused("history.log: the file is empty");
    check(LOG, "--model", "lock", "--steps", "0").assertRefused("--steps 0: give 1 or more");
    lab.call("check-history", "nowhere", "--model", "lock").assertRefused("nowhere does not exist");
    lab.call("check-history", folder.toString(), "--model", "lock").assertRefused("is no file");
    Files.write(folder.resolve("bytes"), new byte[] {(byte) 0xff, (byte) 0xfe, 0});
    lab.call("check-history", folder.resolve("bytes").toString(), "--model", "lock")
        .assertRefused("this is not text in UTF-8");
  }
}
