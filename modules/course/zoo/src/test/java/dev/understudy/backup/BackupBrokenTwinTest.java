package dev.understudy.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.zoo.backup.BackupChaos;
import dev.understudy.zoo.backup.BackupStep;
import dev.understudy.zoo.backup.BackupTwins.AnyName;
import dev.understudy.zoo.backup.BackupTwins.AnyPlace;
import dev.understudy.zoo.backup.BackupTwins.ChecksumsSuffice;
import dev.understudy.zoo.backup.BackupTwins.DeletedByAge;
import dev.understudy.zoo.backup.BackupTwins.HoldLetGo;
import dev.understudy.zoo.backup.BackupTwins.LastLinkForgotten;
import dev.understudy.zoo.backup.BackupTwins.MissingLinkSkipped;
import dev.understudy.zoo.backup.BackupTwins.ParentsDeletedFirst;
import dev.understudy.zoo.backup.BackupTwins.WholeLinksOnly;
import java.util.EnumMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class BackupBrokenTwinTest {
  private static final int RUNS = 100;

  @ParameterizedTest
  @MethodSource("twins")
  @Tag("thorough")
  @DisplayName("B1 to B7: without its rule, each promise breaks within a hundred random runs")
  void random(BackupTwin twin, String promise) {
    boolean isBroken = LongStream.range(0, RUNS)
        .mapToObj(seed -> failure(twin, seed))
        .anyMatch(message -> message.startsWith(promise + ": "));
    assertThat(isBroken).isTrue();
  }

  private static String failure(BackupTwin twin, long seed) {
    try {
      BackupChaos chaos = new BackupChaos(twin, new EnumMap<>(BackupChaos.Seen.class));
      BackupStep.run(seed).forEach(chaos::step);
      return "";
    } catch (AssertionError broken) {
      return broken.getMessage();
    }
  }

  static Stream<Arguments> twins() {
    return Stream.of(
        Arguments.of(new LastLinkForgotten(), "B1"),
        Arguments.of(new MissingLinkSkipped(), "B2"),
        Arguments.of(new WholeLinksOnly(), "B3"),
        Arguments.of(new HoldLetGo(), "B4"),
        Arguments.of(new DeletedByAge(), "B5"),
        Arguments.of(new ParentsDeletedFirst(), "B5"),
        Arguments.of(new ChecksumsSuffice(), "B6"),
        Arguments.of(new AnyPlace(), "B7"),
        Arguments.of(new AnyName(), "B7"));
  }
}
