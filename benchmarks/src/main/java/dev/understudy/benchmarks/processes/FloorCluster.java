package dev.understudy.benchmarks.processes;

import dev.understudy.benchmarks.harness.Scratch;
import dev.understudy.launch.Program;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.HdrHistogram.Histogram;

/** Three {@link FloorMember}s, and a client that sends the values of all writers as one batch. */
public final class FloorCluster implements AutoCloseable {
  private final Scratch scratch = new Scratch();
  private final List<Process> members = new ArrayList<>();
  private final SocketChannel leader;
  private long sent;

  public FloorCluster() throws IOException {
    Path folder = scratch.make();
    leader = FloorMember.connect(start(folder, start(folder), start(folder)));
  }

  private String start(Path folder, String... followers) throws IOException {
    String file = folder.resolve("log" + members.size()).toString();
    Program member = Program.server(FloorMember.class).with(file).with(followers);
    members.add(0, member.showingErrors().start());
    return members.get(0).inputReader(StandardCharsets.UTF_8).readLine();
  }

  List<Long> pids() {
    return members.stream().map(Process::pid).toList();
  }

  /** Writes one batch after the other, and records how long each of its values has waited. */
  void write(int writers, String value, long endNanos, Histogram micros) {
    ByteBuffer batch = StandardCharsets.UTF_8.encode(value.repeat(writers));
    ByteBuffer acks = ByteBuffer.allocate(4096);
    try {
      do {
        long began = System.nanoTime();
        sent += leader.write(batch.rewind());
        for (long durable = 0; durable < sent; ) {
          durable = FloorMember.lastAck(leader, acks);
        }
        micros.recordValueWithCount((System.nanoTime() - began) / 1000, writers);
      } while (System.nanoTime() < endNanos);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  @Override
  public void close() {
    Collections.reverse(members); // followers would complain if their leader ended first
    members.forEach(Program::kill);
    scratch.remove();
  }
}
