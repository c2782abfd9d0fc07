package dev.understudy.distributed;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.distributed.IdentityMessage.Greeting;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The rules of a change, with greetings handed over one by one. */
class AgreementTest {
  private final Random random = new Random(1);
  private final ClusterFile list = new ClusterFile(
          "test", Duration.ofSeconds(1), addresses("a", "b", "c"), new TreeMap<>())
      .with(ClusterIdentity.planned(addresses("a", "b", "c")).founded("cluster", false));
  private final Member a = new Member("a");
  private final Member b = new Member("b");
  private final Member c = new Member("c");

  private final class Member {
    final Admission admission;
    final Agreement agreement = new Agreement(random);
    List<String> voters = List.of("a", "b", "c");

    Member(String name) {
      FolderIdentity folder = FolderIdentity.first(name, list, name).seatedIn(list.identity());
      admission = new Admission(name, folder, list, random);
      admission.onOpened(0, false);
    }

    Greeting greeting() {
      return new Greeting(admission.folder(), admission.isAdmitted(), "", voters);
    }

    void hear(Greeting greeting) {
      admission.onGreeting(greeting);
      agreement.advance(admission, voters).run();
    }

    CompletableFuture<Void> retire(String name) {
      CompletableFuture<Void> result = new CompletableFuture<>();
      agreement.propose(known -> known.retiring(name), result);
      agreement.advance(admission, voters).run();
      return result;
    }

    boolean hasRetired(String name) {
      return admission.folder().cluster().seat(name).isRetired();
    }
  }

  private static SortedMap<String, String> addresses(String... names) {
    SortedMap<String, String> addresses = new TreeMap<>();
    List.of(names).forEach(name -> addresses.put(name, SimulatedMembers.addressOf(name)));
    return addresses;
  }

  /** One round trip: a promise takes one, and the acceptance another. */
  private static void talk(Member first, Member second) {
    second.hear(first.greeting());
    first.hear(second.greeting());
  }

  @BeforeEach
  void meet() {
    for (int round = 0; round < 2; round++) {
      talk(a, b);
      talk(a, c);
      talk(b, c);
    }
  }

  @Test
  @DisplayName("A change holds only when a majority has accepted it")
  void accepted() {
    CompletableFuture<Void> change = a.retire("c");
    talk(a, b);
    assertThat(a.hasRetired("c")).isFalse();
    talk(a, b);
    assertThat(change).isCompleted();
    assertThat(a.hasRetired("c")).isTrue();
  }

  @Test
  @DisplayName("A second change respects a first that may have been decided elsewhere")
  void lastProposal() {
    assertThat(a.retire("c")).isNotDone();
    talk(a, b);
    b.hear(a.greeting()); // b knows that it is decided, and a does not
    talk(a, c);
    assertThat(c.hasRetired("c")).as("c is not part of a majority for that").isFalse();
    CompletableFuture<Void> second = c.retire("b");
    talk(c, a);
    talk(c, a);
    assertThat(second).isNotDone();
  }

  @Test
  @DisplayName("A member that has promised a later ballot accepts no earlier proposal")
  void promise() {
    assertThat(a.retire("c")).isNotDone();
    talk(a, b);
    talk(b, c);
    assertThat(c.retire("a")).isNotDone();
    talk(c, b);
    b.hear(a.greeting());
    assertThat(b.hasRetired("c")).isFalse();
  }

  @Test
  @DisplayName("A member that catches up is no part of a majority, and the refusal names it")
  void catchingUp() {
    b.voters = List.of();
    CompletableFuture<Void> change = a.retire("c");
    for (int tick = 0; tick < Agreement.MAX_TICKS; tick++) {
      a.agreement.onTick(a.admission.folder().vote());
      talk(a, b);
    }
    assertThat(change.handle((none, refusal) -> refusal.getMessage()).getNow("it waits"))
        .contains("would work without [b, c]");
    assertThat(a.hasRetired("c")).isFalse();
  }

  @Test
  @DisplayName("A member with old voters does not retire one that the later voters need")
  void laterVoters() {
    b.voters = List.of("b", "c");
    CompletableFuture<Void> change = a.retire("c");
    talk(a, b);
    talk(a, b);
    assertThat(change).isNotDone();
  }
}
