package dev.understudy.fencing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.fencing.LeaseMessage.Granted;
import java.time.Duration;
import net.jqwik.api.ForAll;
import net.jqwik.api.Label;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;

/** The holder's side of a lease, for any number of servers and any times. */
class LeaseLawsTest {
  private static final Duration LENGTH = Duration.ofSeconds(1);
  private static final Duration MARGIN = Duration.ofMillis(100);

  /** The lease of a holder that those servers have granted it whose bit is set. */
  private static Lease granted(int servers, int bits) {
    Lease lease = new Lease(servers, LENGTH, MARGIN);
    for (int i = 0; i < servers; i++) {
      if (((bits >> i) & 1) == 1) {
        lease.onGranted("server-" + i, new Granted(1, Duration.ZERO));
      }
    }
    return lease;
  }

  @Property
  @Label("Q1 Of two holders that no server has in common, at most one has a valid lease")
  void oneHolder(@ForAll @IntRange(min = 1, max = 7) int servers, @ForAll int bits) {
    boolean one = granted(servers, bits).isValid(Duration.ZERO);
    boolean other = granted(servers, ~bits).isValid(Duration.ZERO);
    assertThat(one && other).isFalse();
  }

  @Property
  @Label("A holder that more than half of the servers support is not turned away")
  void majorityIsEnough(@ForAll @IntRange(min = 1, max = 7) int servers) {
    int needed = servers / 2 + 1;
    assertThat(granted(servers, (1 << needed) - 1).isValid(Duration.ZERO)).isTrue();
  }

  @Property
  @Label("L3 A holder stops a margin before the end, counted from its request")
  void stopsEarly(
      @ForAll @IntRange(max = 5000) int askedMillis, @ForAll @IntRange(max = 7000) int nowMillis) {
    Lease lease = new Lease(1, LENGTH, MARGIN);
    lease.onGranted("lock", new Granted(1, Duration.ofMillis(askedMillis)));
    assertThat(lease.isValid(Duration.ofMillis(nowMillis)))
        .isEqualTo(nowMillis < askedMillis + 900);
  }

  @Property
  @Label("A grant that arrives late shortens nothing")
  void lateGrant(@ForAll @IntRange(min = 1, max = 800) int newer) {
    Lease lease = new Lease(1, LENGTH, MARGIN);
    lease.onGranted("lock", new Granted(1, Duration.ofMillis(newer)));
    lease.onGranted("lock", new Granted(1, Duration.ZERO));
    assertThat(lease.isValid(Duration.ofMillis(899 + newer))).isTrue();
  }
}
