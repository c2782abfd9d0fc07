package dev.understudy.coordination;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.coordination.paxos.Acceptor;
import dev.understudy.coordination.paxos.Proposer;
import java.util.List;
import java.util.Random;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Label;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;

class PaxosLawsTest {
  private static final int PROPOSERS = 3;

  @Property(tries = 2000)
  @Label("Whichever acceptors answer, and whenever proposers interrupt each other, one value wins")
  void oneValue(@ForAll long seed, @ForAll @IntRange(min = 1, max = 5) int many) {
    Random random = new Random(seed);
    List<Acceptor> acceptors = Stream.generate(Acceptor::new).limit(many).toList();
    List<Proposer> proposers = IntStream.range(0, PROPOSERS)
        .mapToObj(number -> new Proposer(many, "value " + number))
        .toList();
    int[] prepared = new int[PROPOSERS]; // the last ballot that each has tried
    SortedSet<String> chosen = new TreeSet<>();
    for (int step = 1; step <= 40; step++) {
      int who = random.nextInt(PROPOSERS);
      List<Acceptor> answering = random
          .ints(random.nextInt(2 * many), 0, many)
          .mapToObj(acceptors::get)
          .toList();
      if (prepared[who] == 0) {
        prepared[who] = step;
        proposers.get(who).prepare(step, answering); // goes on even without a majority
      } else {
        String value = proposers.get(who).accept(prepared[who], answering);
        prepared[who] = 0;
        if (value != null) {
          chosen.add(value);
        }
      }
    }
    assertThat(chosen).hasSizeLessThanOrEqualTo(1);
  }
}
