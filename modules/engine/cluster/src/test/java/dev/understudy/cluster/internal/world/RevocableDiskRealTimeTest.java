package dev.understudy.cluster.internal.world;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.understudy.cluster.RealLoop;
import dev.understudy.storage.DiskFile;
import dev.understudy.storage.RealDisk;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.nio.file.Path;
import java.util.function.Supplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("real-time")
@Timeout(600)
class RevocableDiskRealTimeTest {
  @TempDir
  private Path folder;

  @AutoClose
  private final RealLoop loop = new RealLoop();

  private <T> T atOnce(Supplier<T> action) {
    return loop.await(() -> Future.succeededFuture(action.get()));
  }

  @Test
  @DisplayName("Of a life that has ended nothing reaches the disk, and the next one finds the rest")
  void ended() {
    RealDisk disk = loop.disk(folder);
    RevocableDisk first = new RevocableDisk(disk);
    DiskFile file = first.open("journal");
    file.append(Buffer.buffer("written"));
    loop.await(file::sync);
    loop.await(first::syncDirectory);
    file.append(Buffer.buffer(" only"));
    Future<Void> underWay = atOnce(() -> {
      Future<Void> sync = file.sync();
      first.revoke();
      return sync;
    });
    file.append(Buffer.buffer(" never"));
    file.truncate(1);
    first.delete("journal");
    first.rename("journal", "elsewhere");
    Future<Void> asked = atOnce(file::sync);
    Future<Void> ofNames = atOnce(first::syncDirectory);
    file.close();
    assertThatThrownBy(() -> first.open("another")).hasMessageContaining("no file another");

    RevocableDisk next = new RevocableDisk(disk);
    assertThat(next.list()).containsExactly("journal");
    DiskFile found = next.open("journal");
    assertThat(found.read(0, (int) found.size())).hasToString("written only");
    loop.await(found::sync);
    loop.await(next::syncDirectory);
    assertThat(underWay.isComplete()).isFalse();
    assertThat(asked.isComplete()).isFalse();
    assertThat(ofNames.isComplete()).isFalse();
    next.rename("journal", "elsewhere");
    assertThat(first.list()).as("the dead may still be read").containsExactly("elsewhere");
    next.delete("elsewhere");
    assertThat(first.exists("elsewhere")).isFalse();
  }
}
