package dev.understudy.lab.blueprint;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.understudy.blueprint.BlueprintDrill;
import dev.understudy.blueprint.BlueprintDrill.Cost;
import dev.understudy.display.Display;
import dev.understudy.lab.cli.EnumNames;
import dev.understudy.lab.cli.Output;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The report of a blueprint's drills: as text, as JSON and as a chart. */
record Comparison(List<Row> rows, Duration timeout, boolean isLocal) {
  private static final List<String> HEADER = List.of(
      "design",
      "failure",
      "answers",
      "lost",
      "RPO",
      "RTO",
      "overwrites",
      "2 leaders",
      "linearizable");

  private static final String KEPT = "all are kept";
  private static final String LOST = "some are lost";
  private static final int BEFORE = 10; // steps of the chart
  private static final int AFTER = 30;

  boolean hasConverged() {
    return rows.stream().allMatch(Row::hasConverged);
  }

  String text() {
    List<List<Object>> cells = new ArrayList<>();
    Choice above = null;
    for (Row row : rows) {
      cells.add(cells(row, row.choice().equals(above) ? "" : row.choice().name()));
      above = row.choice();
    }
    List<String> lines = new ArrayList<>(List.of(Display.table(HEADER, cells).text(), ""));
    lines.addAll(legend());
    rows.stream()
        .filter(row -> !row.hasConverged())
        .forEach(row -> lines.add("DOES NOT HOLD: the members of " + name(row)
            + " still have different data a minute after the failure"));
    return String.join("\n", lines);
  }

  private static List<Object> cells(Row row, String design) {
    boolean hasLeader = row.choice() instanceof Choice.Led;
    List<String> answered = row.answered();
    return Display.row(
        design,
        EnumNames.word(row.failure()),
        answered.isEmpty() ? "nobody" : answered.size() == 1 ? answered.get(0) : "both",
        row.worst(Cost::lost),
        time(row.worst(Cost::rpo)),
        (row.waitsForRepair() ? ">" : "") + time(row.worst(Cost::rto)),
        hasLeader ? row.worst(Cost::overwritten) : "",
        hasLeader ? time(row.worst(Cost::twoLeaders)) : "",
        row.linearizable());
  }

  private List<String> legend() {
    BlueprintDrill drill = rows.get(0).drill();
    int runs = rows.get(0).runs().size();
    List<String> lines = new ArrayList<>();
    lines.add("%s %s, with %d members. The %s fails for %s (--fault-time). Others are"
        .formatted(
            runs == 1 ? "One run" : "The worst of " + runs + " runs",
            isLocal ? "on event loops" : "in virtual time",
            drill.members(),
            hasLeaders() ? "leader" : "first one",
            time(drill.faultTime())));
    lines.add("up to " + time(drill.lag()) + " behind (--lag)"
        + (hasLeaders() ? ", and elect after " + time(timeout) + " (--timeout)" : "")
        + ". An RTO includes retry delays.");
    lines.add("answers: the clients that get acknowledgements meanwhile, 'near' the victim or 'far'"
        + " from it.");
    lines.add("lost: acknowledged writes that are gone."
        + (hasLeaders() ? " overwrites: an old leader's checkpoints in the storage." : ""));
    if (hasLeaders()) {
      lines.add("2 leaders: how long an old leader had not yet heard of its successor.");
    }
    if (rows.stream().anyMatch(Row::waitsForRepair)) {
      lines.add(">: there was no service until the drill ended the failure.");
    }
    return lines;
  }

  ObjectNode json() {
    BlueprintDrill drill = rows.get(0).drill();
    ObjectNode object = Output.object("understudy-blueprint-1")
        .put("world", isLocal ? "local" : "simulated")
        .put("members", drill.members())
        .put("faultMillis", drill.faultTime().toMillis())
        .put("lagMillis", drill.lag().toMillis())
        .put("timeoutMillis", timeout.toMillis());
    ArrayNode array = object.putArray("rows");
    for (Row row : rows) {
      ObjectNode one = array
          .addObject()
          .put("design", row.choice().name())
          .put("options", row.choice().options())
          .put("failure", EnumNames.word(row.failure()))
          .put("waitedForMember", row.waitsForRepair())
          .put("linearizable", row.linearizable())
          .put("converged", row.hasConverged());
      row.answered().forEach(one.putArray("answered")::add);
      figures(
          one,
          row.worst(Cost::lost),
          row.worst(Cost::rpo),
          row.worst(Cost::rto),
          row.worst(Cost::overwritten),
          row.worst(Cost::twoLeaders));
      ArrayNode runs = one.putArray("runs");
      row.runs()
          .forEach((seed, run) -> figures(
              runs.addObject()
                  .put(isLocal ? "run" : "seed", seed)
                  .put("acknowledged", run.acknowledged()),
              run.lost(),
              run.rpo(),
              run.rto(),
              run.overwritten(),
              run.twoLeaders()));
    }
    return object;
  }

  private static void figures(
      ObjectNode object, int lost, Duration rpo, Duration rto, int overwritten, Duration two) {
    object
        .put("lost", lost)
        .put("rpoMillis", rpo.toMillis())
        .put("rtoMillis", rto.toMillis())
        .put("overwritten", overwritten)
        .put("twoLeadersMillis", two.toMillis());
  }

  /** The first run of each row along a time axis, from a second before the failure. */
  String svg() {
    boolean isOneDesign = rows.stream().map(Row::choice).distinct().count() == 1;
    int ends = BEFORE + step(rows.get(0).drill().faultTime());
    List<List<String>> bands = new ArrayList<>();
    for (Row row : rows) {
      Cost run = row.runs().get(row.runs().firstKey());
      String[] states = new String[ends + AFTER];
      Arrays.fill(states, "");
      mark(states, run.keptAt(), KEPT);
      mark(states, run.lostAt(), LOST);
      String name = isOneDesign ? EnumNames.word(row.failure()) : name(row);
      bands.add(Stream.concat(Stream.of(name), Stream.of(states)).toList());
    }
    return Display.bands(
            (isOneDesign ? rows.get(0).choice().name() + ": writes" : "Writes")
                + ", and gaps without service",
            "tenths of a second; the failure lasts from " + BEFORE + " to " + ends,
            List.of(KEPT, LOST),
            bands)
        .svg();
  }

  private static void mark(String[] states, List<Duration> acknowledgements, String state) {
    acknowledgements.stream()
        .mapToInt(time -> BEFORE + step(time))
        .filter(step -> step >= 0 && step < states.length)
        .forEach(step -> states[step] = state);
  }

  private static int step(Duration time) {
    return (int) Math.floorDiv(time.toMillis(), 100L);
  }

  private boolean hasLeaders() {
    return rows.stream().anyMatch(row -> row.choice() instanceof Choice.Led);
  }

  private static String name(Row row) {
    return row.choice().name() + ": " + EnumNames.word(row.failure());
  }

  /** A time that is not zero never looks as if it were. */
  private static String time(Duration time) {
    if (time.toMillis() >= 1000) {
      return String.format(Locale.ROOT, "%.1f s", time.toMillis() / 1e3);
    }
    return time.isZero() ? "0" : Math.max(1, time.toMillis()) + " ms";
  }
}
