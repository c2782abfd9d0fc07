package dev.understudy.quorum;

import dev.understudy.cluster.ClientMessage.Request;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;

/**
 * A client's request at its coordinator: the current round, and the nodes that have answered in it.
 */
final class Task {
  private final Request request;
  private final Map<String, Record> answers = new LinkedHashMap<>(); // in this round, in order
  private Ballot ballot = Ballot.NONE;
  private String round = "";

  Task(Request request) {
    this.request = request;
  }

  Request request() {
    return request;
  }

  String id() {
    return request.client() + " " + request.sequence();
  }

  String key() {
    return request.command().key();
  }

  /** The ballot of this attempt; {@link Ballot#NONE} for a read. */
  Ballot ballot() {
    return ballot;
  }

  /** Begins a new attempt. */
  void attempt(Ballot newBallot) {
    ballot = newBallot;
  }

  /** Begins a round, in which no node has answered yet. */
  void begin(String name) {
    round = name;
    answers.clear();
  }

  boolean isIn(String name) {
    return round.equals(name);
  }

  String round() {
    return round;
  }

  /** Adds an answer, and returns how many nodes have answered in this round. */
  int count(String node, Record answer) {
    answers.put(node, answer);
    return answers.size();
  }

  /** All answers of this round, in the order of their arrival. */
  <A> List<A> all(Class<A> type) {
    return answers.values().stream().map(type::cast).toList();
  }

  /** Replaces each answer by the result of this function, which gets the node and its answer. */
  <A extends Record> void replace(Class<A> type, BiFunction<String, A, A> with) {
    answers.replaceAll((node, answer) -> with.apply(node, type.cast(answer)));
  }

  @Override
  public String toString() {
    return id() + " " + round + " " + ballot + " " + answers;
  }
}
