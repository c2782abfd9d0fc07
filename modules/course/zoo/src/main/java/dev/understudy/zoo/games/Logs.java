package dev.understudy.zoo.games;

import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import dev.understudy.raft.RaftMessage;
import dev.understudy.raft.RaftNode;
import dev.understudy.replication.Entry;
import dev.understudy.replication.lesson.LogReplica;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The logs of a game with a leader. A write is lost as soon as none of its {@link Copies} is left. */
final class Logs {
  /** Starts with a copy of a disk, and shows the log on it. */
  private static final class Reader extends Node {
    record Found(List<? extends Record> entries) {}

    private final Class<? extends Record> entry;
    private List<? extends Record> entries = List.of(); // durable

    Reader(Class<? extends Record> entry) {
      this.entry = entry;
    }

    @Override
    protected Handlers handlers() {
      return Handlers.of();
    }

    @Override
    protected void onStart() {
      entries = loadLog(entry);
    }

    @Override
    public Found state() {
      return new Found(entries);
    }
  }

  private final List<String> keepers;
  private final Copies<Record> copies;
  private final Ledger ledger;

  private Logs(List<String> keepers, Copies<Record> copies, Ledger ledger) {
    this.keepers = keepers;
    this.copies = copies;
    this.ledger = ledger;
  }

  /** Looks for lost writes in the logs of these nodes, whose entries have this type. */
  static void watch(
      Cluster cluster, Match match, List<String> keepers, Class<? extends Record> entry) {
    Copies<Record> copies = new Copies<>(
        cluster, Record.class, (other, node) -> other.start(() -> new Reader(entry), node));
    match.promise(Harm.LOST_WRITE, new Logs(keepers, copies, match.ledger())::findLosses);
  }

  private void findLosses() {
    Set<Integer> missing = new TreeSet<>(ledger.acknowledged().keySet());
    ledger.lost().forEach(missing::remove);
    for (String keeper : keepers) {
      if (!missing.isEmpty()) {
        writesIn(copies.stateOf(keeper)).forEach(missing::remove);
      }
    }
    if (!missing.isEmpty()) {
      writesIn(copies.messages(Record.class)).forEach(missing::remove);
    }
    missing.forEach(ledger::lose);
  }

  /** The numbers of the writes in a state or a message. Any message may wrap a part of a log. */
  private static Stream<Integer> writesIn(Object thing) {
    return switch (thing) {
      case Request request -> Writer.numberOf(request).stream();
      case Entry entry -> writesIn(entry.request());
      case RaftMessage.Entry entry -> writesIn(entry.request());
      case LogReplica.State state -> writesIn(state.log());
      case RaftNode.State state -> writesIn(state.log());
      case List<?> list -> list.stream().flatMap(Logs::writesIn);
      case Record record ->
        Stream.of(record.getClass().getRecordComponents())
            .flatMap(part -> writesIn(read(part, record)));
      case null, default -> Stream.empty();
    };
  }

  private static Object read(RecordComponent part, Record record) {
    try {
      part.getAccessor().setAccessible(true); // a protocol need not publish its messages
      return part.getAccessor().invoke(record);
    } catch (ReflectiveOperationException failed) {
      throw new IllegalStateException("cannot read " + part, failed);
    }
  }
}
