package dev.understudy.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** In every world, messages can be held back, and a member can be cut off from the others. */
abstract class HoldContract {
  private static final Duration LIMIT = Duration.ofSeconds(50);

  sealed interface Mail {}

  record Parcel(int number) implements Mail {}

  record Letter(int number) implements Mail {}

  @AutoClose
  Cluster cluster;

  private int letters;

  abstract Cluster newCluster();

  @BeforeEach
  void start() {
    cluster = newCluster().start(() -> new Puppet(Mail.class), "athens", "byzantium", "cyrene");
    cluster.attach(() -> new Puppet(Mail.class), "storage");
  }

  final List<Object> inbox(String name) {
    return cluster.state(name, Puppet.State.class).received();
  }

  /** Once it has arrived, all that the sender was told before has left. */
  final void sendLetter(String from, String to) {
    Letter letter = new Letter(++letters);
    cluster.tell(from, to, letter);
    cluster.runUntil(() -> inbox(to).contains(letter), LIMIT);
  }

  @Test
  @DisplayName("Held messages are overtaken, and arrive in order and once after the healing")
  void overtaken() {
    cluster.hold("athens", Parcel.class);
    cluster.hold("athens", Parcel.class);
    cluster.tell("athens", "cyrene", new Parcel(1));
    cluster.tell("athens", "cyrene", new Parcel(2));
    sendLetter("athens", "cyrene");
    assertThat(cluster.view().faults()).containsExactly("delay: every Parcel from athens is held");

    cluster.heal();
    cluster.tell("athens", "cyrene", new Parcel(3));
    sendLetter("athens", "cyrene");

    assertThat(inbox("cyrene"))
        .containsExactly(new Letter(1), new Parcel(1), new Parcel(2), new Parcel(3), new Letter(2));
    assertThat(cluster.view().faults()).isEmpty();
  }

  @Test
  @DisplayName("Held messages outlive their sender and its disk")
  void outlive() {
    cluster.hold("athens", Parcel.class);
    List<Parcel> parcels = IntStream.range(0, 20).mapToObj(Parcel::new).toList();
    parcels.forEach(parcel -> cluster.tell("athens", "storage", parcel));
    sendLetter("athens", "cyrene");
    cluster.powerOff("athens");
    cluster.loseDisk("athens");
    assertThat(inbox("storage")).isEmpty();

    cluster.heal();

    cluster.runUntil(() -> inbox("storage").size() == parcels.size(), LIMIT);
    assertThat(inbox("storage")).isEqualTo(parcels);
  }

  @Test
  @DisplayName("A hold spares other senders, and does not carry a message across a cut")
  void others() {
    cluster.hold("athens", Parcel.class);
    cluster.cutOff("athens");
    cluster.tell("athens", "cyrene", new Parcel(1));
    sendLetter("athens", "storage");
    cluster.tell("byzantium", "cyrene", new Parcel(2));
    sendLetter("byzantium", "cyrene");
    cluster.heal();
    sendLetter("athens", "cyrene");

    assertThat(inbox("cyrene")).containsExactly(new Parcel(2), new Letter(2), new Letter(3));
  }

  @Test
  @DisplayName("Members that are cut off one after the other all stay so; other nodes are refused")
  void cutOff() {
    cluster.cutOff("athens");
    cluster.cutOff("byzantium");

    assertThat(cluster.network().isCut("cyrene", "athens")).isTrue();
    assertThat(cluster.network().isCut("byzantium", "cyrene")).isTrue();
    assertThatThrownBy(() -> cluster.cutOff("storage")).hasMessageContaining("isolate(name)");
    assertThatThrownBy(() -> cluster.cutOff("rome")).hasMessageContaining("no 'rome'");
    assertThatThrownBy(() -> cluster.hold("rome", Parcel.class)).hasMessageContaining("no 'rome'");
  }
}
