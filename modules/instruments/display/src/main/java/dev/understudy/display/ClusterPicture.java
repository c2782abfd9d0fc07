package dev.understudy.display;

import dev.understudy.cluster.ClusterView;
import dev.understudy.display.internal.diagram.ClusterPainter;
import java.util.Map;

/**
 * The nodes of a cluster at one moment: who is down, their roles, and their logs as rows of cells.
 *
 * @param title above the picture; may be empty
 * @param view what is drawn
 */
public record ClusterPicture(String title, ClusterView view) implements Picture {
  /** Lets a cluster display itself, although its module does not depend on this one. */
  public static final class Renderer implements ClusterView.Renderer {
    @Override
    public Map<String, String> mimeBundle(ClusterView view) {
      return new ClusterPicture("", view).mimeBundle();
    }
  }

  /** A copy that shows roles, terms and logs, and of the other fields only these. */
  public ClusterPicture showing(String... fields) {
    return new ClusterPicture(title, view.showing(fields));
  }

  @Override
  public String inWords() {
    return new ClusterPainter(view).inWords();
  }

  @Override
  public String svg() {
    return new ClusterPainter(view).paint(title);
  }

  @Override
  public String text() {
    return (title.isEmpty() ? "" : title + "\n") + view;
  }

  @Override
  public String toString() {
    return text();
  }
}
