package dev.understudy.projects.basket;

import dev.understudy.chaos.StorylineRun;
import dev.understudy.cluster.InvariantBroken;
import dev.understudy.projects.basket.BasketMessage.Add;
import dev.understudy.projects.basket.BasketMessage.Remove;
import io.vertx.core.json.Json;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.function.BiPredicate;

/**
 * Judges answers by two bounds, which follow from the faults and the earlier answers alone: what a
 * region <em>must</em> know, and what it <em>may</em> have heard of. Between them any design is
 * right.
 */
final class Knowledge {
  /** The maximum time that news takes between two regions in touch. */
  static final Duration NEWS = Duration.ofSeconds(5);

  static final String VANISHES = "BA2 no acknowledged add vanishes";
  static final String RETURNS = "BA3 no removed item returns";

  /** That the add with this number was made, or that it was cancelled. */
  private record Fact(int add, boolean isCancelled) {}

  /**
   * Why a region must know a fact.
   *
   * @param shown the answer that proves it
   * @param source the peer that had to pass it on; null if this region gave the answer
   */
  private record Proof(Fact fact, Call shown, Duration since, String source) {}

  /** An add, and the removes that may have heard of it. */
  private record Addition(Call call, List<Call> threats) {}

  private static final class Region {
    final Map<Fact, Proof> mustKnow = new LinkedHashMap<>();
    final BitSet mayKnow = new BitSet(); // outlives a disk, as old messages can arrive again
  }

  /** One direction between two regions. */
  private static final class Link {
    final String from;
    final String to;
    final Queue<Proof> news = new ArrayDeque<>();
    boolean isOpen = true;
    Duration inTouchSince; // null while they are not

    Link(String from, String to) {
      this.from = from;
      this.to = to;
    }
  }

  private final Map<String, Region> regions = new LinkedHashMap<>();
  private final List<Link> links = new ArrayList<>();
  private final Map<String, List<Addition>> additions = new LinkedHashMap<>(); // by item
  private final Map<String, Call> lastRemoves = new LinkedHashMap<>(); // by item

  Knowledge(List<String> names) {
    for (String from : names) {
      regions.put(from, new Region());
      names.stream().filter(to -> !to.equals(from)).forEach(to -> links.add(new Link(from, to)));
    }
  }

  /** From now on messages can pass on the open links, and must pass between regions in touch. */
  void connect(
      Duration now, BiPredicate<String, String> open, BiPredicate<String, String> inTouch) {
    advanceTo(now);
    for (Link link : links) {
      link.isOpen = open.test(link.from, link.to);
      if (!inTouch.test(link.from, link.to)) {
        link.inTouchSince = null;
      } else if (link.inTouchSince == null) {
        link.inTouchSince = now;
      }
    }
    spreadRumours();
  }

  /** Passes on the news that is due. Call it before a request is sent. */
  void advanceTo(Duration now) {
    for (int hop = 0; hop < 2; hop++) {
      for (Link link : links) {
        while (link.inTouchSince != null && !link.news.isEmpty()) {
          Proof next = link.news.peek();
          Duration due =
              Collections.max(List.of(next.since(), link.inTouchSince)).plus(NEWS);
          if (due.compareTo(now) > 0) {
            break;
          }
          learn(link.to, new Proof(link.news.remove().fact(), next.shown(), due, link.from));
        }
      }
    }
  }

  /** The region has lost its disk, so its peers have to tell it everything again. */
  void forget(String region) {
    regions.get(region).mustKnow.clear();
    for (Link link : links) {
      if (link.from.equals(region) || link.to.equals(region)) {
        link.news.clear();
        link.news.addAll(regions.get(link.from).mustKnow.values());
      }
    }
  }

  /** True if a remove in this region must cancel all adds of the item. */
  boolean knows(String region, String item) {
    return additionsOf(item).stream().allMatch(add -> proof(region, add, false) != null);
  }

  /** These looks, and the last add and the last remove of an item that one of them lists. */
  List<Call> withLastChanges(String item, Call one, Call other) {
    Call add = additionsOf(item).get(additionsOf(item).size() - 1).call();
    return List.of(add, lastRemoves.getOrDefault(item, add), one, other);
  }

  /** Takes note of a call, and throws if its answer breaks a promise. */
  void take(Call call) {
    if (call.request() instanceof Add add) {
      onAdd(call, add.item());
    } else if (call.request() instanceof Remove remove) {
      onRemove(call, remove.item());
    } else if (call.answer() != null) {
      Set<String> listed = new LinkedHashSet<>(call.items());
      listed.forEach(item -> onListed(call, item));
      additions.keySet().stream()
          .filter(item -> !listed.contains(item))
          .forEach(item -> onMissing(call, item));
    }
  }

  private void onAdd(Call call, String item) {
    Addition add = new Addition(call, new ArrayList<>());
    additions.computeIfAbsent(item, _ -> new ArrayList<>()).add(add);
    regions.get(call.region()).mayKnow.set(call.number());
    spreadRumours();
    if (call.answer() != null) {
      prove(call, add, false);
    }
  }

  private void onRemove(Call call, String item) {
    lastRemoves.put(item, call);
    regions.get(call.region()).mayKnow.set(call.number());
    spreadRumours();
    for (Addition add : additionsOf(item)) {
      if (mayKnow(call.region(), add.call())) {
        add.threats().add(call);
      }
      if (call.answer() != null && isLive(call.region(), add)) {
        prove(call, add, true);
      }
    }
  }

  /** Some add must explain the item. If only one can, the region has shown that it knows it. */
  private void onListed(Call look, String item) {
    String region = look.region();
    List<Addition> heard =
        additionsOf(item).stream().filter(add -> mayKnow(region, add.call())).toList();
    if (heard.isEmpty()) {
      throw broken(
          RETURNS,
          look,
          item,
          "lists " + Json.encode(item) + ", which nobody has added for it to know",
          List.of());
    }
    List<Addition> possible =
        heard.stream().filter(add -> proof(region, add, true) == null).toList();
    if (possible.isEmpty()) {
      Addition last = heard.get(heard.size() - 1);
      Proof proof = proof(region, last, true);
      List<Call> calls = new ArrayList<>(List.of(proof.shown()));
      heard.stream()
          .skip(Math.max(0, heard.size() - regions.size()))
          .forEach(add -> calls.add(add.call()));
      if (!last.threats().contains(proof.shown())) {
        calls.add(last.threats().get(0));
      }
      throw broken(
          RETURNS,
          look,
          item,
          "lists " + Json.encode(item) + " after its removal" + why(proof),
          calls);
    } else if (possible.size() == 1) {
      prove(look, possible.get(0), false);
    }
  }

  /** Each add that the region knows must be cancelled, and stays so from now on. */
  private void onMissing(Call look, String item) {
    for (Addition add : additionsOf(item)) {
      if (!isLive(look.region(), add)) {
        continue;
      }
      if (add.threats().stream().noneMatch(remove -> mayKnow(look.region(), remove))) {
        Proof proof = proof(look.region(), add, false);
        List<Call> calls = new ArrayList<>(List.of(add.call(), proof.shown()));
        String found = "does not list " + Json.encode(item) + why(proof);
        Call remove = lastRemoves.get(item);
        if (remove != null && !add.threats().contains(remove)) {
          calls.add(remove);
          found += ". The remove cannot have known of this add";
        }
        throw broken(VANISHES, look, item, found, calls);
      }
      prove(look, add, true);
    }
  }

  private static String why(Proof proof) {
    return proof.source() == null
        ? ""
        : ". It had to know by " + StorylineRun.time(proof.since()) + ", after " + NEWS.toSeconds()
            + " s in touch with " + proof.source();
  }

  private static InvariantBroken broken(
      String promise, Call look, String item, String found, List<Call> earlier) {
    List<Call> calls = new ArrayList<>(earlier);
    calls.add(look);
    return Call.broken(promise, look.region() + " " + found, item, calls);
  }

  private void prove(Call shown, Addition add, boolean isCancelled) {
    Fact fact = new Fact(add.call().number(), isCancelled);
    Proof proof = new Proof(fact, shown, shown.at(), null);
    learn(shown.region(), proof);
    if (proof(shown.region(), add, isCancelled).source() != null) {
      regions.get(shown.region()).mustKnow.put(fact, proof); // its own answer is better evidence
    }
  }

  private void learn(String region, Proof proof) {
    if (regions.get(region).mustKnow.putIfAbsent(proof.fact(), proof) == null) {
      links.stream().filter(link -> link.from.equals(region)).forEach(link -> link.news.add(proof));
    }
  }

  private void spreadRumours() {
    for (int hop = 0; hop < 2; hop++) {
      for (Link link : links) {
        if (link.isOpen) {
          regions.get(link.to).mayKnow.or(regions.get(link.from).mayKnow);
        }
      }
    }
  }

  /** True if the region must know the add, and need not know that it was cancelled. */
  private boolean isLive(String region, Addition add) {
    return proof(region, add, false) != null && proof(region, add, true) == null;
  }

  private Proof proof(String region, Addition add, boolean isCancelled) {
    return regions.get(region).mustKnow.get(new Fact(add.call().number(), isCancelled));
  }

  private boolean mayKnow(String region, Call change) {
    return regions.get(region).mayKnow.get(change.number());
  }

  private List<Addition> additionsOf(String item) {
    return additions.getOrDefault(item, List.of());
  }
}
