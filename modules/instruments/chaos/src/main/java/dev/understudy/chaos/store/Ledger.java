package dev.understudy.chaos.store;

import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.Cluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** What the clients saw. An answer that contradicts earlier ones ends the run as it arrives. */
final class Ledger {
  private final Cluster cluster;
  private final boolean hasRegisters;
  private final Map<String, KeyHistory> histories = new LinkedHashMap<>();
  private final Map<String, Duration> calledAt = new LinkedHashMap<>(); // by client
  private final List<String> ranking;
  private String lastWritten = "k0";
  private int acks;
  private int takeovers;

  Ledger(Cluster cluster, boolean hasRegisters) {
    this.cluster = cluster;
    this.hasRegisters = hasRegisters;
    this.ranking = new ArrayList<>(cluster.members());
  }

  void called(Request request) {
    calledAt.put(request.client(), cluster.now());
    if (!request.command().isReadOnly()) {
      history(request).addWrite(request, cluster.now());
    }
  }

  void repeated(Request request) {
    history(request).addRepetition(request, cluster.now());
  }

  void answered(Request request, String result, String node) {
    history(request)
        .addAnswer(request, calledAt.get(request.client()), cluster.now(), result, node);
    if (!request.command().isReadOnly()) {
      lastWritten = request.command().key();
      acks++;
      takeovers += node.equals(ranking.get(0)) ? 0 : 1;
      if (ranking.remove(node)) {
        ranking.add(0, node);
      }
    }
  }

  void answeredAgain(Request request, String result, String node) {
    if (!hasRegisters && !request.command().isReadOnly()) {
      history(request).checkSame(request, result, node);
    }
  }

  /** Throws unless all answers so far are linearizable. */
  void check() {
    histories.values().forEach(KeyHistory::check);
  }

  /** The nodes, the one that acknowledged a write last first. */
  List<String> ranking() {
    return List.copyOf(ranking);
  }

  List<String> keys() {
    return List.copyOf(histories.keySet());
  }

  String lastWritten() {
    return lastWritten;
  }

  /** The number of acknowledged writes. */
  int acks() {
    return acks;
  }

  /** The number of writes that another node acknowledged than the write before. */
  int takeovers() {
    return takeovers;
  }

  private KeyHistory history(Request request) {
    return histories.computeIfAbsent(
        request.command().key(), key -> new KeyHistory(key, hasRegisters));
  }
}
