package dev.understudy.coach;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.understudy.cluster.ClientMessage.Done;
import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.InvariantBroken;
import dev.understudy.cluster.Node;
import dev.understudy.storage.Command;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class TrialTest {
  @Test
  @DisplayName("A story runs with every seed, and a failure has its seed, its time and a diagram")
  void failure() {
    List<Long> seeds = new ArrayList<>();
    TrialFailure failure = catchThrowableOfType(
        TrialFailure.class,
        () -> Trial.withSeeds(5, cluster -> {
          seeds.add(cluster.trace().seed());
          cluster.client("alice");
          cluster.runFor(Duration.ofMillis(10));
          InvariantBroken.unless(seeds.size() < 3, "X1 never", "three");
        }));
    assertThat(seeds).containsExactly(1L, 2L, 3L);
    assertThat(failure.getMessage())
        .matches("X1 never — but three \\[seed 3, virtual time 0\\.01\\d+ s\\]");
    assertThat(failure.seed()).isEqualTo(3);
    assertThat(failure.trace().text()).contains("alice");
  }

  @Test
  @DisplayName(
      "A failure is drawn at the message that broke the promise, however long the run went on")
  void drawsTheViolation() {
    TrialFailure failure = catchThrowableOfType(
        TrialFailure.class,
        () -> Trial.withSeeds(1, cluster -> {
          cluster.outsider("athens");
          for (int i = 0; i < 200; i++) {
            cluster.tell("operator", "athens", new Done(i, "answer" + i));
            cluster.runFor(Duration.ofMillis(3 + i % 5));
          }
          throw new InvariantBroken("X1 never", "it did").about(new Done(40, "answer40"));
        }));
    assertThat(Failures.of(failure, "Yours", "E00", Optional.empty()).picture())
        .containsPattern("bold[^>]*>Done\\(sequence 40, answer40")
        .doesNotContain("answer120");
  }

  @Test
  void eventsAndPictureHaveTheLostWriteAndWhatTheSuiteDidHoweverLongAgo() {
    TrialFailure failure = catchThrowableOfType(
        TrialFailure.class,
        () -> Trial.withSeeds(1, cluster -> {
          cluster.outsider("athens");
          for (int i = 0; i < 300; i++) {
            cluster.tell("alice", "athens", new Command.Put("x", "v" + i));
            cluster.runFor(Duration.ofMillis(50));
            if (i == 150) {
              cluster.note("athens", "is tampered with");
            }
          }
          throw new InvariantBroken("X1 writes stay", "one is gone, not v200").about("v77");
        }));
    SuiteVerdict.Failure shown = Failures.of(failure, "Yours", "E00", Optional.empty());
    assertThat(shown.lastEvents())
        .containsSubsequence("v77", "is tampered with")
        .doesNotContain("v7]", "v200");
    assertThat(shown.picture()).contains("v77", "is tampered with").doesNotContain("v200", " idle");
  }

  @Test
  @DisplayName("A failure is drawn also if a message was sent to the empty name")
  void sentToNobody() {
    TrialFailure failure = catchThrowableOfType(
        TrialFailure.class,
        () -> Trial.withSeeds(1, cluster -> {
          cluster.join("alice", new Node() {
            @Override
            protected Handlers handlers() {
              return Handlers.of();
            }

            @Override
            protected void onStart() {
              send("", new Done(1, ""));
            }
          });
          cluster.runFor(Duration.ofMillis(10));
          InvariantBroken.unless(false, "X1 never", "now");
        }));
    assertThat(Failures.of(failure, "Yours", "E00", Optional.empty()).picture()).contains("Done");
  }

  @Test
  @DisplayName(
      "A story of one disk runs on a new disk for each seed and place, and shows its events")
  void disks() {
    List<String> told = new ArrayList<>();
    TrialFailure failure = catchThrowableOfType(
        TrialFailure.class,
        () -> Trial.onDisksEverywhere(3, (disk, place) -> {
          told.add(disk.trace().seed() + "/" + place + "/" + disk.list().size());
          disk.open("diary");
          InvariantBroken.unless(told.size() < 5, "X1 never", "five");
          return place < 2;
        }));
    assertThat(told).containsExactly("1/0/0", "1/1/0", "1/2/0", "2/0/0", "2/1/0");
    assertThat(failure).hasMessage("X1 never — but five [seed 2, virtual time 0.001000 s]");
    assertThat(failure.seed()).isEqualTo(2);
    assertThat(failure.trace().text()).contains("Create[file=diary]");
    List<Long> seeds = new ArrayList<>();
    Trial.onDisks(3, disk -> seeds.add(disk.trace().seed()));
    assertThat(seeds).containsExactly(1L, 2L, 3L);
  }

  @Test
  @DisplayName(
      "A broken invariant is reported in its own words, and any other failure by its exception")
  void insideNodes() {
    for (RuntimeException thrown : List.of(
        new InvariantBroken("X1 never", "here"), new UnsupportedOperationException("odd"))) {
      TrialFailure failure = catchThrowableOfType(
          TrialFailure.class,
          () -> Trial.withSeeds(1, cluster -> {
            cluster.start(() -> new Stumbling(thrown), "athens");
            cluster.runFor(Duration.ofSeconds(1));
          }));
      assertThat(failure.getMessage())
          .startsWith(
              thrown instanceof InvariantBroken
                  ? "X1 never — but here [seed 1, virtual time "
                  : "a node threw an exception: java.lang.UnsupportedOperationException: odd [seed 1, ");
    }
  }

  private static final class Stumbling extends Node {
    private final RuntimeException thrown;

    Stumbling(RuntimeException thrown) {
      this.thrown = thrown;
    }

    @Override
    protected Handlers handlers() {
      return Handlers.of();
    }

    @Override
    protected void onStart() {
      setTimer("stumble", Duration.ofMillis(1), () -> {
        throw thrown;
      });
    }
  }
}
