package dev.understudy.zoo.text.chaos;

import static dev.understudy.cluster.InvariantBroken.unless;

import dev.understudy.chaos.Sometimes;
import dev.understudy.chaos.Subject.Play;
import dev.understudy.chaos.Within;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.trace.TraceEvent;
import dev.understudy.cluster.trace.TraceEvent.FaultBegan;
import dev.understudy.cluster.trace.TraceEvent.FaultKind;
import dev.understudy.text.SharedText;
import dev.understudy.text.SharedText.Operation;
import dev.understudy.text.TextNode;
import dev.understudy.zoo.text.chaos.TextSubject.Erase;
import dev.understudy.zoo.text.chaos.TextSubject.Write;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** One run of {@link TextSubject}. Each word is a number of its own with a blank behind it. */
final class TextPlay implements Play {
  /** What a node has acknowledged about a word. */
  private record Acknowledged(String node, String word) {}

  private final TextSubject subject;
  private final Cluster cluster;
  private final List<String> names;
  private final Sometimes sometimes;
  private final SortedMap<String, TextNode> nodes = new TreeMap<>(); // those started last
  private final SortedSet<String> withLostDisk = new TreeSet<>();

  private final List<Acknowledged> written = new ArrayList<>();
  private final List<Acknowledged> erased = new ArrayList<>();
  private final SortedSet<String> endangered = new TreeSet<>(); // words whose erasure was begun
  private int words;

  TextPlay(TextSubject subject, Cluster cluster, List<String> names, Sometimes sometimes) {
    this.subject = subject;
    this.cluster = cluster;
    this.names = names;
    this.sometimes = sometimes;
    cluster.listen(this::onEvent);
    cluster.startEach(this::node, names.toArray(String[]::new));
  }

  private TextNode node(String name) {
    nodes.put(name, subject.nodes().get());
    return nodes.get(name);
  }

  private void onEvent(TraceEvent event) {
    if (event instanceof FaultBegan fault && fault.kind() == FaultKind.DISK) {
      withLostDisk.addAll(fault.nodes());
    }
  }

  @Override
  public void act(Record act) {
    switch ((TextSubject.Act) act) {
      case Write write -> write(names.get(write.node() % names.size()), write.words());
      case Erase erase -> erase(names.get(erase.node() % names.size()), erase.words());
    }
  }

  private void write(String node, int behind) {
    String word = Integer.toString(++words);
    if (cluster.isRunning(node)) {
      nodes
          .get(node)
          .edit(text -> text.insert(start(text, behind), word + " "))
          .onSuccess(state -> written.add(new Acknowledged(node, word)));
    }
  }

  private void erase(String node, int behind) {
    if (cluster.isRunning(node)) {
      List<String> word = new ArrayList<>();
      nodes
          .get(node)
          .edit(text -> erase(text, start(text, behind), word))
          .onSuccess(state -> word.forEach(gone -> erased.add(new Acknowledged(node, gone))));
    }
  }

  private List<Operation> erase(SharedText text, int start, List<String> word) {
    int end = text.toString().indexOf(' ', start);
    if (end < 0) {
      return List.of(); // there is no word behind so many
    }
    word.add(text.toString().substring(start, end));
    endangered.addAll(word);
    return text.delete(start, end + 1 - start);
  }

  /** The position behind so many words; behind the last one it goes on at the first. */
  private static int start(SharedText text, int words) {
    int start = 0;
    for (int i = 0; i < words; i++) {
      start = text.toString().indexOf(' ', start) + 1;
    }
    return start;
  }

  @Override
  public void judge(List<String> core) {
    new Within(cluster, Duration.ofSeconds(10))
        .until(
            () -> core.stream().map(this::text).distinct().count() == 1,
            "T1 connected replicas show the same text");
    List<String> last = Arrays.asList(text(core.get(0)).split(" "));
    for (Acknowledged word : written) {
      if (counts(word, core) && !endangered.contains(word.word())) {
        sometimes.saw(TextSubject.KEPT);
        unless(
            last.contains(word.word()),
            "T2 an acknowledged word stays, in one piece",
            () -> word + " is not in " + last);
      }
    }
    for (Acknowledged word : erased) {
      if (counts(word, core)) {
        sometimes.saw(TextSubject.ERASED);
        unless(
            !last.contains(word.word()),
            "T3 an acknowledged erasure stays",
            () -> word + " is still in " + last);
      }
    }
  }

  /** No other replica may have had what was on a lost disk. */
  private boolean counts(Acknowledged word, List<String> core) {
    return core.contains(word.node()) && !withLostDisk.contains(word.node());
  }

  private String text(String node) {
    return cluster.state(node, TextNode.State.class).text();
  }
}
