package dev.understudy.zoo.quorum.chaos;

import dev.understudy.chaos.Budget;
import dev.understudy.chaos.Sometimes;
import dev.understudy.chaos.Subject;
import dev.understudy.chaos.Within;
import dev.understudy.chaos.internal.Undecided;
import dev.understudy.checker.Linearizability;
import dev.understudy.checker.RegisterModel;
import dev.understudy.checker.Verdict;
import dev.understudy.cluster.Client;
import dev.understudy.cluster.ClientMessage;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Node;
import dev.understudy.quorum.lesson.QuorumNode;
import dev.understudy.sim.RandomStream;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Three clients of three quorum nodes, each with a coordinator of its own. */
public record QuorumNodeSubject(String name, Supplier<? extends Node> nodes) implements Subject {
  private static final String ANSWERED = "L after healing every client is answered";
  private static final Duration SOON = Duration.ofMinutes(2);
  private static final long MOST_STEPS = 5_000_000;

  /** Our node, which reads from two and writes to two. */
  public static Subject majorities() {
    return new QuorumNodeSubject("quorum-node", () -> new QuorumNode(2, 2));
  }

  @Override
  public List<Integer> sizes() {
    return List.of(3);
  }

  @Override
  public List<String> bystanders() {
    return QuorumSubject.CLIENTS;
  }

  @Override
  public List<Class<?>> messages() {
    return List.of(QuorumNode.Message.class, ClientMessage.class);
  }

  @Override
  public Budget budget() {
    return QuorumSubject.withDisks();
  }

  @Override
  public Class<?> acts() {
    return QuorumAct.class;
  }

  @Override
  public Record drawAct(RandomStream random) {
    return (Record) QuorumAct.draw(random, QuorumSubject.CLIENTS, QuorumSubject.KEYS);
  }

  @Override
  public List<String> hopes() {
    return List.of(QuorumSubject.WRITTEN, QuorumSubject.READ);
  }

  @Override
  public Play start(Cluster cluster, List<String> names, Sometimes sometimes) {
    cluster.start(nodes, names.toArray(String[]::new));
    for (int i = 0; i < names.size(); i++) {
      cluster.join(QuorumSubject.CLIENTS.get(i), new Client(names.get(i)));
    }
    return new Run(cluster, new Doings(cluster), sometimes);
  }

  private record Run(Cluster cluster, Doings doings, Sometimes sometimes) implements Play {
    @Override
    public void act(Record act) {
      doings.add((QuorumAct) act);
    }

    @Override
    public void judge(List<String> core) {
      // A client whose node is not back gets no answer.
      List<String> answered = IntStream.range(0, QuorumSubject.CLIENTS.size())
          .filter(i -> core.contains(cluster.members().get(i)))
          .mapToObj(QuorumSubject.CLIENTS::get)
          .toList();
      Within within = new Within(cluster, SOON);
      within.until(() -> answered.stream().allMatch(doings::areDone), ANSWERED);
      for (String client : answered) {
        QuorumSubject.KEYS.forEach(key -> doings.add(new QuorumAct.Read(client, key)));
      }
      within.until(() -> answered.stream().allMatch(doings::areDone), ANSWERED);
      Verdict verdict =
          Linearizability.check(doings.asRegisters(), new RegisterModel(), MOST_STEPS);
      Undecided.requireLinearizable(verdict, "K1 reads and writes are linearizable");
      doings.ended().stream()
          .filter(operation -> operation.outcome().isOk())
          .forEach(operation -> sometimes.saw(
              operation.command().isReadOnly() ? QuorumSubject.READ : QuorumSubject.WRITTEN));
    }
  }
}
