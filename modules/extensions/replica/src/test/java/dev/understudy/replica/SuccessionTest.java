package dev.understudy.replica;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.replication.Configuration;
import dev.understudy.replication.Mode;
import dev.understudy.replication.ReplicationMessage.Standing;
import dev.understudy.replication.ReplicationMessage.Standing.Disks;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The leader a of epoch 1 has restarted, and needs two of four others. */
class SuccessionTest {
  private final Succession succession = new Succession(1, "a", List.of("b", "c", "d", "e"), null);

  private static Disks knowingNewDiskOf(String... members) {
    TreeMap<String, Long> others = new TreeMap<>();
    List.of(members).forEach(member -> others.put(member, 2L));
    return new Disks(1, true, others);
  }

  private boolean hears(
      String peer, boolean promised, long epoch, long last, long configured, String... lost) {
    Configuration configuration = new Configuration(configured, 0, Mode.SYNC, List.of(peer));
    Standing standing =
        new Standing(promised, epoch, last, 9, configuration, knowingNewDiskOf(lost));
    return succession.onStanding(peer, standing, knowingNewDiskOf());
  }

  @Test
  @DisplayName("It needs promises of a majority, all for the same epoch")
  void majority() {
    assertThat(hears("b", true, 2, 1, 1)).isFalse();
    assertThat(hears("c", false, 2, 1, 1)).isFalse();
    assertThat(hears("d", true, 2, 1, 1)).isFalse();
    assertThat(hears("c", true, 3, 1, 1)).isFalse();
    assertThat(hears("e", true, 3, 1, 1)).isTrue();
  }

  @Test
  @DisplayName("An entry of a later leader ends the attempt")
  void laterEntry() {
    hears("b", false, 2, 2, 1);
    hears("b", true, 3, 2, 1);
    assertThat(hears("c", true, 3, 1, 1)).isFalse();
  }

  @Test
  @DisplayName("So does its configuration, because with SYNC a minority may have all its entries")
  void laterConfiguration() {
    hears("b", false, 2, 1, 2);
    hears("b", true, 3, 1, 2);
    assertThat(hears("c", true, 3, 1, 1)).isFalse();
  }

  @Test
  @DisplayName("The promise of a disk that is lost by now does not count")
  void lostDisk() {
    hears("b", true, 2, 1, 1);
    assertThat(hears("c", true, 2, 1, 1, "b")).isFalse();
  }
}
