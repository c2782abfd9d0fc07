package dev.understudy.display;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import dev.understudy.display.internal.markup.Palette;
import dev.understudy.display.internal.markup.RoleColours;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class OwnRolesTest {
  /** Takes its name as its role, unless it is a helper. */
  private static final class Named extends Node {
    @Override
    protected Handlers handlers() {
      return Handlers.of();
    }

    @Override
    protected void onStart() {
      if (!self().startsWith("helper")) {
        traceRole(self(), 1);
      }
    }
  }

  @AutoClose
  private final Cluster cluster = Cluster.simulated(1);

  private Live started(String... helpers) {
    cluster.start(Named::new, "head", "middle", "replica", "tail").attach(Named::new, helpers);
    Live live = Display.live(cluster, "");
    cluster.runFor(Duration.ofSeconds(1));
    return live;
  }

  @Test
  @DisplayName("A design without a leader raises no alarm about one, and its helper is drawn")
  void noAlarm() {
    Live live = started("helper");
    assertThat(live.text()).contains("5 of 5 running").doesNotContain("leader", "has led");
    assertThat(live.frame().svg()).contains(">helper<").doesNotContain("not drawn");
  }

  @Test
  @DisplayName(
      "If the helpers do not all fit, only those are drawn to which something has happened")
  void manyHelpers() {
    Live live = started("helper1", "helper2", "helper3", "helper4");
    cluster.crash("helper4");
    assertThat(live.frame().svg()).contains(">helper4<", "not drawn: helper1, helper2, helper3");
  }

  @Test
  @DisplayName("Each picture gives each role a colour of its own")
  void colours() {
    Live live = started("helper");
    for (String svg : List.of(
        live.frame().svg(),
        Display.diagram(cluster.trace()).svg(),
        Display.cluster(cluster, "").svg())) {
      assertThat(svg).contains(Palette.GREEN, Palette.BLUE, Palette.SKY, Palette.PURPLE);
    }
  }

  @Test
  @DisplayName("A role of one's own does not take the colour of a known one in the same picture")
  void known() {
    List<String> roles = List.of("head", "middle", "tail", "candidate", "survey", "leader");
    assertThat(roles.stream().map(new RoleColours(roles)::of)).doesNotHaveDuplicates();
  }
}
