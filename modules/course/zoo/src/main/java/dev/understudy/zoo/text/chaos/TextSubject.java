package dev.understudy.zoo.text.chaos;

import dev.understudy.chaos.Budget;
import dev.understudy.chaos.Sometimes;
import dev.understudy.chaos.Subject;
import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.fault.Fault.BitRot;
import dev.understudy.sim.RandomStream;
import dev.understudy.text.TextMessage;
import dev.understudy.text.TextNode;
import java.util.List;
import java.util.function.Supplier;

/**
 * {@link TextNode} under chaos: words are written and erased at random places.
 *
 * @param name its name in files
 * @param nodes creates a node
 */
public record TextSubject(String name, Supplier<TextNode> nodes) implements Subject {
  static final String KEPT = "an acknowledged word is still there";
  static final String ERASED = "an erased word stays erased";

  /** What a user does at the node with this index, behind so many words of its text. */
  sealed interface Act {}

  /** Writes a new word there. */
  record Write(int node, int words) implements Act {}

  /** Erases the word there. */
  record Erase(int node, int words) implements Act {}

  /** Our own class. */
  public TextSubject() {
    this("text", TextNode::new);
  }

  /** What is soaked: our own class. */
  public static List<Subject> all() {
    return List.of(new TextSubject());
  }

  @Override
  public List<Integer> sizes() {
    return List.of(2, 3, 5);
  }

  @Override
  public List<Class<?>> messages() {
    return List.of(TextMessage.class);
  }

  @Override
  public Budget budget() {
    return Budget.basic()
        .without(BitRot.class, "a node that lost its last characters would reuse their ids");
  }

  @Override
  public Class<?> acts() {
    return Act.class;
  }

  @Override
  public Record drawAct(RandomStream random) {
    int node = random.nextInt(60); // divisible by each size
    int words = random.nextInt(100);
    return random.nextInt(4) == 0 ? new Erase(node, words) : new Write(node, words);
  }

  @Override
  public List<String> hopes() {
    return List.of(KEPT, ERASED);
  }

  @Override
  public Play start(Cluster cluster, List<String> nodes, Sometimes sometimes) {
    return new TextPlay(this, cluster, nodes, sometimes);
  }
}
