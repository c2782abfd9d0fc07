package dev.understudy.benchmarks.crdt;

import dev.understudy.text.SharedText;
import dev.understudy.text.SharedText.Operation;
import dev.understudy.text.Text;
import dev.understudy.text.TextCodec;
import dev.understudy.text.trace.EditingTrace;
import dev.understudy.text.trace.EditingTrace.Patch;
import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Replays the trace of a single writer with {@link Text}. */
public final class TextRun {
  private final String endContent;
  private final List<Patch> patches;
  private final List<byte[]> messages = new ArrayList<>(); // each with one edit

  /** Reads a trace without characters outside the Basic Multilingual Plane. */
  public TextRun(Path file) throws IOException {
    EditingTrace trace;
    try (InputStream in = Files.newInputStream(file)) {
      trace = EditingTrace.read(in).get(0);
    }
    endContent = trace.endContent();
    patches =
        trace.transactions().stream().flatMap(one -> one.patches().stream()).toList();
    SharedText writer = new Text("writer");
    patches.forEach(patch -> messages.add(TextCodec.encode(patch.applyTo(writer))));
  }

  /** Replays the trace once. */
  public TextCost replay() {
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    long begun = threads.getCurrentThreadCpuTime();
    SharedText writer = new Text("writer");
    for (Patch patch : patches) {
      patch.applyTo(writer);
    }
    long edited = threads.getCurrentThreadCpuTime();
    SharedText reader = new Text("reader");
    for (byte[] message : messages) {
      reader.merge(TextCodec.decode(message));
    }
    long merged = threads.getCurrentThreadCpuTime();
    check(writer);
    check(reader);
    List<Operation> state = writer.since(Map.of());
    return new TextCost(
        (edited - begun) / 1e6, (merged - edited) / 1e6, TextCodec.encode(state).length);
  }

  private void check(SharedText text) {
    if (!text.toString().equals(endContent)) {
      throw new IllegalStateException("the replayed text is not the recorded one");
    }
  }
}
