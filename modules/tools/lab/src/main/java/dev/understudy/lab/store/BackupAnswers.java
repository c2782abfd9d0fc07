package dev.understudy.lab.store;

import dev.understudy.lab.cli.Progress;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import tools.jackson.databind.JsonNode;

/** Formats links for people. */
final class BackupAnswers {
  private BackupAnswers() {}

  /**
   * The records in a link: all from the beginning in a full one, else those that its parent does
   * not have.
   */
  static String records(JsonNode link) {
    long first = link.path("parent").isNull() ? 1 : link.path("fromLsn").asLong() + 1;
    long last = link.path("toLsn").asLong();
    return last < first ? "no records" : "records " + first + " to " + last;
  }

  /** Bytes, time and rate. */
  static String effort(long bytes, double seconds) {
    return String.format(
        Locale.ROOT,
        "%s in %.1f s, %s/s",
        Progress.words(bytes),
        seconds,
        Progress.words(Math.round(bytes / Math.max(seconds, 1e-3))));
  }

  /** The result of a dump of tables. */
  private static String dumped(JsonNode answer) {
    List<String> tables = new ArrayList<>();
    answer
        .path("rows")
        .properties()
        .forEach(table -> tables.add(table.getValue().asLong() + " rows of " + table.getKey()));
    return answer.path("dump").asString() + ": " + String.join(", ", tables) + " at record "
        + answer.path("lsn").asLong() + ", "
        + Progress.words(answer.path("bytes").asLong());
  }

  /** The result of a backup, in a few lines. */
  static String created(JsonNode answer, String region) {
    if (answer.has("dump")) {
      return dumped(answer);
    }
    JsonNode link = answer.path("link");
    StringBuilder text = new StringBuilder();
    if (!answer.path("isNew").asBoolean()) {
      text.append("nothing new since ").append(link.path("id").asString());
      text.append(", so no link was made");
    } else {
      text.append(link.path("kind").asString())
          .append(" backup ")
          .append(link.path("id").asString());
      text.append(
          link.path("parent").isNull() ? "" : ", on " + link.path("parent").asString());
      text.append(": ").append(records(link)).append(", ");
      text.append(effort(link.path("bytes").asLong(), answer.path("seconds").asDouble()));
    }
    if (answer.has("why")) {
      text.append("\nfull, since there is no chain to continue: ")
          .append(answer.path("why").asString());
    }
    if (answer.has("copied")) {
      text.append("\ncopied ").append(answer.path("copied").size());
      text.append(answer.path("copied").size() == 1 ? " link to " : " links to ")
          .append(region);
    }
    return text.toString();
  }
}
