package dev.understudy.replication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.replication.ReplicationMessage.Standing;
import dev.understudy.replication.ReplicationMessage.Standing.Disks;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A set of members is a number with one bit for each. */
class SurveyAnswersTest {
  /** What a survey hears from the member that loses its disk. */
  private enum Loss {
    NONE,
    /** It answers with the empty disk. */
    BEFORE_ITS_ANSWER,
    /** It answers without the write, rejoins the old leader, and may then acknowledge the write. */
    AFTER_ITS_ANSWER
  }

  private record Placement(int members, int holders, int answering, int victim, Loss loss) {
    SurveyAnswers answers() {
      SortedMap<String, Standing> answers = new TreeMap<>();
      IntStream.range(0, members)
          .filter(member -> has(answering, member))
          .forEach(member -> answers.put("m" + member, standingOf(member)));
      return SurveyAnswers.of(answers, members);
    }

    private Standing standingOf(int member) {
      SortedMap<String, Long> others = new TreeMap<>();
      if (member == victim && loss == Loss.BEFORE_ITS_ANSWER) {
        return standing(0, 0, new Disks(2, false, others));
      }
      // Enough peers hear of the new disk that each survey has one. Here it has only that one.
      int informed = Integer.numberOfTrailingZeros(answering & ~(1 << victim));
      if (loss == Loss.AFTER_ITS_ANSWER && member == informed) {
        others.put("m" + victim, 2L);
      }
      boolean showsWrite = has(holders, member) && (member != victim || loss == Loss.NONE);
      return standing(1, showsWrite ? 2 : 1, new Disks(1, true, others));
    }

    boolean losesWrite(int needed) {
      SurveyAnswers answers = answers();
      SurveyAnswers counted = new SurveyAnswers(answers.counted(needed), members);
      // A lone answer from a lost disk promotes nobody: its member has forgotten the epoch.
      boolean isVoid = loss == Loss.AFTER_ITS_ANSWER && answering == 1 << victim;
      return answers.suffice(needed)
          && !isVoid
          && counted
                  .mostRecent()
                  .map(best -> counted.byMember().get(best).lastIndex())
                  .orElse(0L)
              < 2;
    }
  }

  private static boolean has(int set, int member) {
    return (set >> member) % 2 == 1;
  }

  private static Standing standing(long lastEpoch, long lastIndex, Disks disks) {
    Configuration configuration = new Configuration(9, 0, Mode.QUORUM, List.of("m0"));
    return new Standing(true, 9, lastEpoch, lastIndex, configuration, disks);
  }

  private static List<Placement> placements(Mode mode, int members) {
    List<Placement> all = new ArrayList<>();
    for (int holders = 0; holders < 1 << members; holders++) {
      if (Integer.bitCount(holders) < mode.copies(members, 1)) {
        continue;
      }
      for (int answering = 0; answering < 1 << members; answering++) {
        for (int victim = 0; victim < members; victim++) {
          for (Loss loss : Loss.values()) {
            all.add(new Placement(members, holders, answering, victim, loss));
          }
        }
      }
    }
    return all;
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3, 4, 5, 6})
  @DisplayName(
      "No placement of a write and a lost disk loses the write, but one witness fewer would")
  void everyPlacement(int members) {
    for (Mode mode : List.of(Mode.QUORUM, Mode.SYNC)) {
      int intersecting = SurveyAnswers.witnessesNeeded(mode, members);
      int majority = members / 2 + 1;
      assertThat(placements(mode, members))
          .noneMatch(it -> it.losesWrite(intersecting))
          .noneMatch(it -> it.losesWrite(majority))
          .anyMatch(it -> it.losesWrite(intersecting - 1))
          .filteredOn(it -> Integer.bitCount(it.answering()) == members)
          .allMatch(it -> it.answers().suffice(intersecting));
    }
  }

  @Test
  @DisplayName("A later epoch beats a longer log")
  void recency() {
    Disks first = new Disks(1, true, new TreeMap<>());
    SurveyAnswers answers =
        SurveyAnswers.of(Map.of("a", standing(1, 9, first), "b", standing(2, 3, first)), 2);
    assertThat(answers.mostRecent()).contains("b");
    assertThat(answers.isAnyAheadOf(1, 10)).isTrue();
    assertThat(answers.isAnyAheadOf(2, 3)).isFalse();
  }
}
