import dev.understudy.raft.RaftNode;
import dev.understudy.suites.internal.ElectionStories;
import dev.understudy.suites.internal.LiveFinale;
import dev.understudy.suites.internal.LiveStory;
import java.util.List;
import java.util.Locale;

/** Plays a story with your class on event loops: {@code ./lab exercises live 12}. */
class RaftReplicationFinale extends LiveFinale {
  @Override
  protected List<LiveStory> stories() {
    return List.of(ElectionStories.raft(() -> new RaftReplication() {
      /* The story needs a role and its term, and the exercise demands only a state. */
      @Override
      public void endOfTurn() {
        super.endOfTurn();
        RaftNode.State state = RaftNode.State.class.cast(state());
        traceRole(state.role().name().toLowerCase(Locale.ROOT), state.currentTerm());
      }
    }));
  }
}
