import dev.understudy.suites.internal.FailoverStories;
import dev.understudy.suites.internal.LiveFinale;
import dev.understudy.suites.internal.LiveStory;
import java.util.List;
import java.util.Locale;

/** Plays a story with your class on event loops: {@code ./lab exercises live 14}. */
class FailoverControllerFinale extends LiveFinale {
  @Override
  protected List<LiveStory> stories() {
    return List.of(FailoverStories.controller(settings -> new FailoverController(settings) {
      private String drawn = "";

      /* The picture shows roles, so the phase becomes one. */
      @Override
      public void endOfTurn() {
        super.endOfTurn();
        String doing =
            String.valueOf(FailoverController.State.class.cast(state()).phase());
        if (!doing.equals(drawn)) {
          drawn = doing;
          traceRole(doing.toLowerCase(Locale.ROOT), 0);
        }
      }
    }));
  }
}
