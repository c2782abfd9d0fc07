package dev.understudy.crdt;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.RecordCodec;
import dev.understudy.sim.RandomStream;
import dev.understudy.zoo.crdt.chaos.CrdtKind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Label;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** Laws of every {@link Crdt}, on values that three replicas reach by changing and merging. */
class CrdtLawsTest {
  private static final List<String> REPLICAS = List.of("athens", "byzantium", "cyrene");

  /** A replica makes the change determined by this number, or merges what it has received. */
  record Step(int replica, boolean isChange, int number) {}

  @Provide
  Arbitrary<List<Step>> steps() {
    return Combinators.combine(
            Arbitraries.integers().between(0, 2),
            Arbitraries.of(true, false),
            Arbitraries.integers().between(0, 1000))
        .as(Step::new)
        .list()
        .ofMinSize(1)
        .ofMaxSize(25);
  }

  @Provide
  Arbitrary<CrdtKind<?>> kinds() {
    return Arbitraries.of(CrdtKind.ALL);
  }

  /**
   * The result of a run with three replicas: their last values, all values that occurred, and all
   * deltas.
   */
  private record Run<S extends Record & Crdt<S>>(List<S> last, List<S> values, List<S> deltas) {
    static <S extends Record & Crdt<S>> Run<S> of(CrdtKind<S> kind, List<Step> steps) {
      List<S> initial = Collections.nCopies(3, kind.initial());
      Run<S> run = new Run<>(new ArrayList<>(initial), new ArrayList<>(initial), new ArrayList<>());
      steps.forEach(step -> run.play(kind, step));
      return run;
    }

    private void play(CrdtKind<S> kind, Step step) {
      S value = last.get(step.replica());
      S other;
      if (step.isChange()) {
        RandomStream random = new RandomStream(step.number(), "change");
        other = kind.draw().change(value, REPLICAS.get(step.replica()), random);
        deltas.add(other);
      } else {
        List<S> sent = step.number() % 2 == 0 || deltas.isEmpty() ? last : deltas;
        other = sent.get(step.number() / 2 % sent.size());
      }
      last.set(step.replica(), value.merge(other));
      values.add(last.get(step.replica()));
    }

    /** One of all values and deltas. */
    S any(int number) {
      int index = number % (values.size() + deltas.size());
      return index < values.size() ? values.get(index) : deltas.get(index - values.size());
    }
  }

  @Property
  @Label("D2 Merge is commutative, associative and idempotent, and a value only grows")
  void merge(
      @ForAll("kinds") CrdtKind<?> kind,
      @ForAll("steps") List<Step> steps,
      @ForAll("numbers") List<Integer> three) {
    checkMerge(kind, steps, three);
  }

  @Provide
  Arbitrary<List<Integer>> numbers() {
    return Arbitraries.integers().between(0, 1000).list().ofSize(3);
  }

  private static <S extends Record & Crdt<S>> void checkMerge(
      CrdtKind<S> kind, List<Step> steps, List<Integer> three) {
    Run<S> run = Run.of(kind, steps);
    S a = run.any(three.get(0));
    S b = run.any(three.get(1));
    S c = run.any(three.get(2));
    assertThat(a.merge(b)).as("commutative").isEqualTo(b.merge(a));
    assertThat(a.merge(b).merge(c)).as("associative").isEqualTo(a.merge(b.merge(c)));
    assertThat(a.merge(a)).as("idempotent").isEqualTo(a);
    assertThat(a.merge(b).merge(a)).as("grows").isEqualTo(a.merge(b));
  }

  @Property
  @Label("D1, D6 The deltas, in any order and repeated, have the same result as the whole values")
  void deltas(
      @ForAll("kinds") CrdtKind<?> kind, @ForAll("steps") List<Step> steps, @ForAll long order) {
    checkDeltas(kind, steps, order);
  }

  private static <S extends Record & Crdt<S>> void checkDeltas(
      CrdtKind<S> kind, List<Step> steps, long order) {
    Run<S> run = Run.of(kind, steps);
    S fromValues = run.last().stream().reduce(kind.initial(), Crdt::merge);
    RandomStream random = new RandomStream(order, "order");
    List<S> left = new ArrayList<>(run.deltas());
    S fromDeltas = kind.initial();
    while (!left.isEmpty()) {
      int next = random.nextInt(left.size());
      fromDeltas = fromDeltas.merge(left.get(next));
      if (random.nextBoolean()) {
        left.remove(next); // otherwise it arrives twice
      }
    }
    assertThat(fromDeltas).isEqualTo(fromValues);
  }

  @Property(tries = 200)
  @Label("A value is unchanged after a conversion to JSON and back")
  void json(@ForAll("kinds") CrdtKind<?> kind, @ForAll("steps") List<Step> steps) {
    checkJson(kind, steps);
  }

  private static <S extends Record & Crdt<S>> void checkJson(CrdtKind<S> kind, List<Step> steps) {
    RecordCodec codec = new RecordCodec();
    S value = Run.of(kind, steps).last().get(0);
    CrdtNode.Gossip gossip = new CrdtNode.Gossip(value);
    assertThat(codec.decode(codec.encode(gossip), CrdtNode.Gossip.class)).isEqualTo(gossip);
    assertThat(codec.decode(codec.encode(value), value.getClass())).isEqualTo(value);
  }
}
