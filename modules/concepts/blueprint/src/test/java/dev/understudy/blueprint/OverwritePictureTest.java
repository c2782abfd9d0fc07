package dev.understudy.blueprint;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.chaos.Findings;
import dev.understudy.cluster.trace.TraceEvent.Delivered;
import dev.understudy.fencing.StorageMessage.Write;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class OverwritePictureTest {
  @Test
  @Tag("thorough")
  @DisplayName("The picture of an overwritten storage highlights the old leader's late checkpoint")
  void lease() {
    Blueprint design = new Combination("quorum", "bully", "lease").blueprint();
    assertBlamesOldLeader(Guarantee.SAFE_STORAGE_WITH_DELAYS.replay(design, 11));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("dev.understudy.blueprint.PromisesChaosTest#designs")
  @Tag("thorough")
  @Tag("exhaustive")
  @DisplayName("So it does for every design whose storage is overwritten in one of the first runs")
  void everyDesign(String name, Blueprint design) {
    for (Guarantee guarantee :
        List.of(Guarantee.SAFE_STORAGE, Guarantee.SAFE_STORAGE_WITH_DELAYS)) {
      if (guarantee.appliesTo(design) && !name.contains("epoch")) {
        Findings findings = guarantee.search(design, 4);
        if (findings.failures() > 0) {
          assertBlamesOldLeader(findings);
        }
      }
    }
  }

  private static void assertBlamesOldLeader(Findings findings) {
    assertThat(findings.diagram().text())
        .contains("highlighted: #" + firstOverwrite(findings).id() + " ");
    assertThat(findings.diagram().inWords()).contains("to storage (highlighted)");
  }

  private static Delivered firstOverwrite(Findings findings) {
    long epoch = 0;
    for (var event : findings.trace().events()) {
      if (event instanceof Delivered delivery && delivery.message() instanceof Write write) {
        if (write.epoch() < epoch) {
          return delivery;
        }
        epoch = write.epoch();
      }
    }
    throw new AssertionError("the trace lacks the overwrite:\n" + findings.report());
  }
}
