package dev.understudy.notebook.internal;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;

/** The frames of a live picture have an id and a script, with which Jupyter keeps them in view. */
public final class LiveFrames {
  private static final Pattern FOR_JUPYTER = Pattern.compile(
      " data-live=\"[^\"]*\" onload=\"[^\"]*\"|<script data-live-end>.*?</script>", Pattern.DOTALL);

  private LiveFrames() {}

  /** True for a frame of a live picture that is not its last. */
  public static boolean isMoving(Map<String, String> content) {
    return content.getOrDefault("text/html", "").contains(" data-live=\"");
  }

  /** The renderings of a frame without its id and its script, for files and for our own pages. */
  public static Map<String, String> plain(Map<String, String> content) {
    Map<String, String> plain = new LinkedHashMap<>(content);
    plain.computeIfPresent(
        "text/html", (type, html) -> FOR_JUPYTER.matcher(html).replaceAll(""));
    return plain;
  }
}
