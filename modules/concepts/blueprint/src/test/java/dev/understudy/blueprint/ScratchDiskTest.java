package dev.understudy.blueprint;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.blueprint.internal.ScratchDisk;
import dev.understudy.storage.DiskFile;
import io.vertx.core.buffer.Buffer;
import java.util.Random;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class ScratchDiskTest {
  @Test
  @DisplayName("A file reads back what was appended and not cut off, across its pages")
  void readsBack() {
    Random random = new Random(1);
    DiskFile file = new ScratchDisk().open("file");
    Buffer expected = Buffer.buffer();
    for (int step = 0; step < 100; step++) {
      byte[] bytes = new byte[random.nextInt(40_000)];
      random.nextBytes(bytes);
      file.append(Buffer.buffer(bytes));
      expected.appendBytes(bytes);
      int from = random.nextInt(expected.length() + 1);
      assertThat(file.read(from, expected.length() - from))
          .isEqualTo(expected.getBuffer(from, expected.length()));
      file.truncate(from);
      expected = expected.getBuffer(0, from);
    }
  }
}
