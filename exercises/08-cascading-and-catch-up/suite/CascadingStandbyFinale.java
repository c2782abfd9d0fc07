import dev.understudy.cluster.Node;
import dev.understudy.replication.suite.FeedingSuite;
import dev.understudy.suites.internal.LiveFinale;
import dev.understudy.suites.internal.LiveStory;
import dev.understudy.suites.internal.ReplicationStories;
import java.util.List;

/** Plays a story with your class on event loops: {@code ./lab exercises live 08}. */
class CascadingStandbyFinale extends LiveFinale {
  @Override
  protected List<LiveStory> stories() {
    return List.of(ReplicationStories.cascade(this::standby, this::view));
  }

  private Node standby(String... upstreams) {
    return new CascadingStandby(upstreams) {
      private String drawn = "";

      /* The picture shows roles, so the upstream becomes one. */
      @Override
      public void endOfTurn() {
        super.endOfTurn();
        String followed = CascadingStandbyFinale.this.view(state()).upstream();
        if (!followed.equals(drawn)) {
          drawn = followed;
          traceRole(followed.isEmpty() ? "standby" : "follows " + followed, 0);
        }
      }
    };
  }

  private FeedingSuite.View view(Record state) {
    CascadingStandby.State seen = (CascadingStandby.State) state;
    return new FeedingSuite.View(seen.upstream(), seen.label(), seen.log());
  }
}
