package dev.understudy.distributed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterFileTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(1);

  @TempDir
  private Path data;

  private static ClusterFile of(Map<String, String> members) {
    return new ClusterFile(
        "raft", TIMEOUT, new TreeMap<>(members), new TreeMap<>(Map.of("alice", "127.0.0.1:2")));
  }

  @ParameterizedTest
  @CsvSource({
    "../athens, 127.0.0.1:1, cannot be the name",
    "Athens,    127.0.0.1:1, cannot be the name",
    "a/b,       127.0.0.1:1, cannot be the name",
    "alice,     127.0.0.1:1, the same name",
    "athens,    127.0.0.1,   is no address",
    "athens,    :7001,       is no address",
    "athens,    host:-1,     is no address",
    "athens,    host:0,      is not between 1 and 65535",
    "athens,    host:70000,  is not between 1 and 65535"
  })
  @DisplayName("A wrong name or address is refused, and the refusal says which")
  void refused(String name, String address, String why) {
    assertThatThrownBy(() -> of(Map.of(name, address)))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(why);
  }

  @Test
  @DisplayName("A cluster that has ended is known by its data, and its file is the cluster's life")
  void life() throws IOException {
    ClusterFile file = ClusterFile.local("raft", TIMEOUT, List.of("athens", "byzantium"), 1);
    assertThat(ClusterFile.last(data)).isEmpty();
    file.write(data);
    assertThat(ClusterFile.read(data)).isEqualTo(file);
    assertThat(file.isStillIn(data)).isTrue();
    ClusterFile.end(data);
    ClusterFile.end(data); // which changes nothing
    assertThat(file.isStillIn(data)).isFalse();
    assertThat(ClusterFile.last(data)).contains(file);
    assertThatThrownBy(() -> ClusterFile.read(data)).hasMessageContaining("no cluster runs in");
    ClusterFile.local("raft", TIMEOUT, List.of("athens", "byzantium"), 1).write(data);
    assertThat(file.isStillIn(data)).as("another one is there").isFalse();
    Files.writeString(data.resolve("cluster.json"), "{\"protocol\":\"raft\"}");
    assertThatThrownBy(() -> ClusterFile.read(data)).hasMessageContaining("is damaged");
    Files.writeString(data.resolve("cluster.json"), "{\n\"protocol\":\"raft\",}");
    assertThatThrownBy(() -> ClusterFile.read(data))
        .hasMessageContainingAll("line 2", "column 19", "the comma before it");
  }

  @Test
  @DisplayName("A member's folder has one process at a time, and counts how often it started")
  void folder() {
    Path folder = data.resolve("athens");
    try (MemberFolder first = MemberFolder.take(folder)) {
      assertThat(first.nextStart()).isEqualTo(1);
      assertThat(first.nextStart()).isEqualTo(2);
      assertThatThrownBy(() -> MemberFolder.take(folder))
          .hasMessageContaining("a member runs once");
    }
    try (MemberFolder second = MemberFolder.take(folder)) {
      assertThat(second.nextStart()).as("an earlier life had 1 and 2").isEqualTo(3);
    }
  }

  @Test
  @DisplayName("An edited file is read exactly, or refused with the line")
  void edited() throws IOException {
    ClusterFile list = of(Map.of("athens", "127.0.0.1:1"));
    list.write(data);
    Path file = data.resolve(ClusterFile.NAME);
    String text = Files.readString(file).replaceFirst(",\"crc32c\":\"\\w+\"", "");
    Files.writeString(file, "\uFEFF" + text.replace(",", ",\r\n"));
    assertThat(ClusterFile.read(data)).isEqualTo(list);
    for (String wrong : List.of(
        text.replace("\"athens\":", "\"athens\":\"127.0.0.1:3\",\n\"athens\":"),
        text.replace("\"timeout\":\"PT1S\"", "\n\"timeout\":1.5"),
        text.strip() + "\n{}")) {
      Files.writeString(file, wrong);
      assertThatThrownBy(() -> ClusterFile.read(data)).hasMessageContaining("damaged: line 2: ");
    }
  }
}
