package dev.understudy.text.internal;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.Scenario;
import dev.understudy.cluster.Scenario.Verdict;
import dev.understudy.text.SimpleText;
import dev.understudy.text.TextMessage.Delta;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Scenarios about a text that several people edit. */
public final class TextScenarios {
  private TextScenarios() {}

  /** All of them, by name. */
  public static List<Scenario> all() {
    return List.of(new Scenario(
        "simple-text",
        "SimpleText: two words that are typed at one place at the same time do not interleave",
        TextScenarios::samePlace));
  }

  private static Verdict samePlace(Cluster cluster) {
    cluster.startEach(
        name -> new Typist(name.equals("athens") ? "bear" : "rabbit"), "athens", "cyrene");
    cluster.members().forEach(name -> cluster.tell(name, name, new Typist.Connected()));
    cluster.waitFor(
        () -> cluster.members().stream()
            .allMatch(name -> textOf(cluster, name).length() == "bearrabbit".length()),
        Duration.ofMinutes(1));
    String here = textOf(cluster, "athens");
    String there = textOf(cluster, "cyrene");
    return new Verdict(
        here.equals(there) && List.of("bearrabbit", "rabbitbear").contains(here),
        "athens shows " + here + ", and cyrene " + there);
  }

  private static String textOf(Cluster cluster, String name) {
    return cluster.state(name, Typist.State.class).text();
  }

  /** Types a word, and sends each letter. It needs links that keep the order and lose nothing. */
  private static final class Typist extends Node {
    record State(String text) {}

    /** Both have started, so no letter is lost. */
    record Connected() {}

    private final String word;
    private final List<Delta> letters = new ArrayList<>(); // volatile
    private SimpleText text; // volatile

    Typist(String word) {
      this.word = word;
    }

    @Override
    protected Handlers handlers() {
      return Handlers.of()
          .on(Connected.class, (from, connected) -> sendLetters())
          .on(Delta.class, (peer, delta) -> text.merge(delta.operations()));
    }

    @Override
    protected void onStart() {
      text = new SimpleText(self());
      for (int i = 0; i < word.length(); i++) {
        letters.add(new Delta(text.version(), text.insert(i, word.substring(i, i + 1))));
      }
    }

    private void sendLetters() {
      letters.forEach(letter -> peers().forEach(peer -> send(peer, letter)));
    }

    @Override
    public State state() {
      return new State(text.toString());
    }
  }
}
