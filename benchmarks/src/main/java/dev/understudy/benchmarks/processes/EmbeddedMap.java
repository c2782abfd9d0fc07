package dev.understudy.benchmarks.processes;

import dev.understudy.embedded.EmbeddedMember;
import dev.understudy.embedded.MemberBuilder;
import dev.understudy.raft.StateMachine;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/** The application that {@code bench library} measures: a map whose command returns the old value. */
final class EmbeddedMap implements StateMachine<EmbeddedMap.Put, String, Map<String, String>> {
  record Put(String key, String value) {}

  private Map<String, String> map = new HashMap<>();

  @Override
  public String apply(Put put) {
    return map.put(put.key(), put.value());
  }

  @Override
  public Map<String, String> snapshot() {
    return map;
  }

  @Override
  public void restore(Map<String, String> state) {
    map = new HashMap<>(state);
  }

  /** Takes three addresses, with commas between them. */
  static MemberBuilder cluster(String addresses) {
    return EmbeddedMember.inCluster("map")
        .members("n0=%s,n1=%s,n2=%s".formatted((Object[]) addresses.split(",")));
  }

  /** Runs a member until its input ends: {@code ADDRESSES 0|1|2 FOLDER}. */
  public static void main(String[] arguments) throws IOException {
    cluster(arguments[0])
        .name("n" + arguments[1])
        .folder(Path.of(arguments[2]))
        .start(Vertx.vertx(), new EmbeddedMap())
        .await();
    System.in.read();
    Runtime.getRuntime().halt(0);
  }
}
