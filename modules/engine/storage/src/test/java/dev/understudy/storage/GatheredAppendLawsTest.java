package dev.understudy.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GatheredAppendLawsTest {
  @ParameterizedTest
  @CsvSource({"1, 10", "300, 100", "100000, 3000", "5000000, 90000", "5000000, 700000"})
  @DisplayName("Records that are written together give the same files as one after the other")
  void sameFiles(int segmentBytes, int longest) {
    Random random = new Random(segmentBytes);
    WriteAheadLog.Options options = new WriteAheadLog.Options(segmentBytes, longest);
    SimulatedDisk one = new SimulatedDisk(random);
    SimulatedDisk other = new SimulatedDisk(random);
    WriteAheadLog single = WriteAheadLog.open(one, options).result().log();
    WriteAheadLog gathered = WriteAheadLog.open(other, options).result().log();
    for (int count : List.of(0, 1, 12, 2, 7)) {
      List<Buffer> records =
          Stream.generate(() -> record(random, longest)).limit(count).toList();
      records.forEach(single::append);
      gathered.append(records);
      assertThat(single.flush().succeeded() && gathered.flush().succeeded()).isTrue();
      assertThat(gathered.extents()).isEqualTo(single.extents());
    }
    assertThat(other.list()).isNotEmpty().isEqualTo(one.list());
    assertThat(JournalFiles.bytesOf(other)).isEqualTo(JournalFiles.bytesOf(one));
  }

  private static Buffer record(Random random, int longest) {
    byte[] bytes = new byte[random.nextInt(longest + 1)];
    random.nextBytes(bytes);
    return Buffer.buffer(bytes);
  }
}
