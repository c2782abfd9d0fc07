package dev.understudy.text.internal;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.Scenario;
import dev.understudy.cluster.Scenario.Verdict;
import dev.understudy.text.SimpleText;
import dev.understudy.text.TextMessage.Delta;
import java.time.Duration;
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
    cluster.runFor(Duration.ofSeconds(1));
    String here = cluster.state("athens", Typist.State.class).text();
    String there = cluster.state("cyrene", Typist.State.class).text();
    return new Verdict(
        here.equals(there) && List.of("bearrabbit", "rabbitbear").contains(here),
        "athens shows " + here + ", and cyrene " + there);
  }

  /** Types a word, and sends each letter. It needs links that keep the order and lose nothing. */
  private static final class Typist extends Node {
    record State(String text) {}

    private final String word;
    private SimpleText text; // volatile

    Typist(String word) {
      this.word = word;
    }

    @Override
    protected Handlers handlers() {
      return Handlers.of().on(Delta.class, (peer, delta) -> text.merge(delta.operations()));
    }

    @Override
    protected void onStart() {
      text = new SimpleText(self());
      setTimer("type", Duration.ofMillis(100), this::type); // by then the peer has started
    }

    private void type() {
      for (int i = 0; i < word.length(); i++) {
        Delta letter = new Delta(text.version(), text.insert(i, word.substring(i, i + 1)));
        peers().forEach(peer -> send(peer, letter));
      }
    }

    @Override
    public State state() {
      return new State(text.toString());
    }
  }
}
