package dev.understudy.lab.blueprint;

import dev.understudy.blueprint.BlueprintDrill;
import dev.understudy.blueprint.BlueprintDrill.Cost;
import dev.understudy.blueprint.BlueprintDrill.Remedy;
import dev.understudy.display.Display;
import dev.understudy.lab.cli.Choice;
import dev.understudy.lab.cli.EnumNames;
import dev.understudy.lab.cli.Output;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The detailed report, with a row for each design and failure. */
record Comparison(List<Row> rows, OwnNumbers numbers, boolean isLocal) implements CostReport {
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

  @Override
  public String table() {
    List<List<Object>> cells = new ArrayList<>();
    Choice above = null;
    for (Row row : rows) {
      cells.add(cells(row, row.choice().equals(above) ? "" : row.choice().name()));
      above = row.choice();
    }
    List<String> lines = new ArrayList<>(List.of(Display.table(HEADER, cells).text(), ""));
    lines.addAll(legend());
    lines.addAll(notes());
    lines.addAll(List.of("", waits()));
    return String.join("\n", lines);
  }

  /** A second table, because the RTO counts service to either client. */
  private String waits() {
    List<String> header = new ArrayList<>(List.of("wait of near / far"));
    rows.stream().map(Row::failure).distinct().map(EnumNames::word).forEach(header::add);
    Map<Choice, List<String>> lines = new LinkedHashMap<>();
    for (Row row : rows) {
      String cell = Row.SIDES.stream()
          .map(side -> row.waitOf(side).map(wait -> outage(row, wait)).orElse(Summary.MANUAL))
          .collect(Collectors.joining(" / "));
      lines
          .computeIfAbsent(row.choice(), it -> new ArrayList<>(List.of(it.name())))
          .add(cell);
    }
    if (hasSites()) { // without distances a write takes almost no time
      header.add("write by near");
      lines.forEach((choice, cells) -> cells.add(time(writeLatency(choice))));
    }
    return Display.table(header, List.copyOf(lines.values())).text();
  }

  private Duration writeLatency(Choice choice) {
    return rows.stream()
        .filter(row -> row.choice().equals(choice))
        .map(Row::writeLatency)
        .max(Duration::compareTo)
        .orElseThrow();
  }

  private static String outage(Row row, Duration length) {
    return (row.lastsUntilRepair(length) ? ">" : "") + time(length);
  }

  private static List<Object> cells(Row row, String design) {
    boolean hasLeader = row.choice() instanceof Choice.Led;
    return Display.row(
        design,
        EnumNames.word(row.failure()),
        answers(row),
        row.lost(),
        time(row.worst(Cost::rpo)),
        row.needsPerson() ? Summary.MANUAL : outage(row, row.worst(Cost::rto)),
        hasLeader ? row.worst(Cost::overwritten) : "",
        hasLeader ? time(row.worst(Cost::twoLeaders)) : "",
        Row.linearizable(List.of(row)));
  }

  private static String answers(Row row) {
    if (row.failure() == FailureKind.BAD_DELETE) {
      return ""; // no client asks after it
    }
    List<String> answered = row.answered();
    return answered.isEmpty() ? "nobody" : answered.size() == 1 ? answered.get(0) : "both";
  }

  private List<String> legend() {
    BlueprintDrill drill = rows.get(0).drill();
    int runs = rows.get(0).runs().size();
    String victim = hasLeaders() ? "leader" : "first one";
    List<String> lines = new ArrayList<>();
    lines.add("%s %s, with %s. The %s for %s (--fault-time). Others are"
        .formatted(
            runs == 1 ? "One run" : "The worst of " + runs + " runs",
            isLocal ? "on event loops" : "in virtual time",
            drill.members() == 1 ? "1 member" : drill.members() + " members",
            rows.stream().allMatch(row -> row.failure().isCatastrophe())
                ? "clients go on"
                : victim + " fails",
            time(drill.faultTime())));
    lines.add("up to " + time(drill.lag()) + " behind (--lag)"
        + (hasLeaders() ? ", and elect after " + time(numbers.timeout()) + " (--timeout)" : "")
        + ". Clients do not back off.");
    lines.add("answers: the clients that get acknowledgements meanwhile, 'near' the victim or 'far'"
        + " from it.");
    lines.add("lost: acknowledged writes that are gone."
        + (hasLeaders() ? " overwrites: an old leader's checkpoints in the storage." : ""));
    if (hasLeaders()) {
      lines.add("2 leaders: how long an old leader had not yet heard of its successor.");
    }
    return lines;
  }

  /** The part of the legend that only some rows need. */
  private List<String> notes() {
    List<String> lines = new ArrayList<>();
    if (any(row -> Row.SIDES.stream()
        .flatMap(side -> row.waitOf(side).stream())
        .anyMatch(row::lastsUntilRepair))) {
      lines.add(">: there was no service until the drill ended the failure.");
    }
    if (any(row -> row.remedy() == Remedy.PROMOTION)) {
      lines.add(
          "manual: no member took over, so a person has to promote the best copy that is left.");
    }
    if (any(row -> row.remedy() == Remedy.RESTORE)) {
      lines.add(
          "manual: no copy is left, so a person has to restore the backup, which is 3 s old.");
    }
    if (any(Row::needsPerson)) {
      lines.add(
          "The drill does that, and does not time it. 'linearizable' is about the time before.");
    }
    rows.stream()
        .flatMapToLong(row -> row.lostWithLog().stream())
        .max()
        .ifPresent(
            lost -> lines.add("bad-delete: a leader's log, restored up to the mistake, loses "
                + lost + " writes. Later writes are not restored."));
    if (hasSites()) {
      lines.add("write by near: the median time of a write from home, before the failure.");
      lines.add(numbers
              .sites()
              .map(sites -> sites.words() + "\nThe members are in " + String.join(", ", siteNames())
                  + " (--sites).\n")
              .orElse("Sites: nearby is 10 ms from home, and distant 40 ms. ")
          + "A partition cuts home off from the fences too.");
    } else if (any(row -> row.failure() == FailureKind.SITE_LOST)) {
      lines.add(
          "site-lost: each member has a site of its own. With --sites home,home,nearby two share one.");
    }
    lines.addAll(assumptions());
    return lines;
  }

  /** What the figures rest on, beyond the legend. */
  private List<String> assumptions() {
    List<String> lines = new ArrayList<>();
    if (numbers.rate() != BlueprintDrill.RATE) {
      lines.add("Scaled: 'lost', from the %d writes a second that the drill plays to %d (--rate)."
          .formatted(BlueprintDrill.RATE, numbers.rate()));
      lines.add("Assumed: half of the writes come from 'near', and only 2 in 100 can conflict.");
    }
    if (any(row -> numbers.isPunctual(row.choice()))) {
      lines.add(
          "Assumed: Raft elects after one timeout, as in ./lab review. By chance it waits up to two, so an");
      lines.add("outage can be " + time(numbers.timeout())
          + " longer. --seeds 20 plays that chance, and shows the worst run.");
    }
    rows.stream()
        .flatMap(row -> row.choice().remark().stream())
        .distinct()
        .forEach(remark -> lines.add(remark + " (--fallback-after)."));
    if (any(row ->
        row.choice() instanceof Choice.Led led && led.fallback().timeout().isPresent())) {
      lines.add(
          "A fence or a Raft election may stop a leader that is cut off before it falls back.");
    }
    return lines;
  }

  private List<String> siteNames() {
    return rows.get(0).drill().sites().stream().map(numbers::nameOf).toList();
  }

  @Override
  public ObjectNode figures() {
    BlueprintDrill drill = rows.get(0).drill();
    ObjectNode object = Output.object("understudy-blueprint-1")
        .put("world", isLocal ? "local" : "simulated")
        .put("members", drill.members())
        .put("faultMillis", drill.faultTime().toMillis())
        .put("lagMillis", drill.lag().toMillis())
        .put("timeoutMillis", numbers.timeout().toMillis());
    numbers.addTo(object);
    siteNames().forEach(site -> object.withArray("sites").add(site));
    if (any(row -> numbers.isPunctual(row.choice()))) {
      object.put("raftWaitsOneTimeout", true);
    }
    ArrayNode array = object.putArray("rows");
    rows.forEach(row -> RowJson.fill(array.addObject(), row, isLocal));
    return object;
  }

  /** The first run of each row along a time axis, from a second before the failure. */
  @Override
  public String svg() {
    boolean isOneDesign = rows.stream().map(Row::choice).distinct().count() == 1;
    int ends = BEFORE + step(rows.get(0).drill().faultTime());
    boolean hasCatastrophe = any(row -> row.failure().isCatastrophe()); // its clients stop earlier
    List<List<String>> bands = new ArrayList<>();
    for (Row row : rows) {
      Cost run = row.first();
      String[] states = new String[hasCatastrophe ? ends : ends + AFTER];
      Arrays.fill(states, "");
      mark(states, run.keptAt(), KEPT);
      mark(states, run.lostAt(), LOST);
      String name = isOneDesign ? EnumNames.word(row.failure()) : row.name();
      bands.add(Stream.concat(Stream.of(name), Stream.of(states)).toList());
    }
    return Display.bands(
            (isOneDesign ? rows.get(0).choice().name() + ": writes" : "Writes")
                + ", and gaps without service",
            "tenths of a second; the failure "
                + (hasCatastrophe ? "comes at " + BEFORE : "lasts from " + BEFORE + " to " + ends),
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

  private boolean hasSites() {
    return any(row -> !row.drill().sites().isEmpty());
  }

  private boolean hasLeaders() {
    return any(row -> row.choice() instanceof Choice.Led);
  }

  private boolean any(Predicate<Row> test) {
    return rows.stream().anyMatch(test);
  }

  /** A time that is not zero never looks as if it were. */
  static String time(Duration time) {
    if (time.toMillis() >= 1000) {
      return String.format(Locale.ROOT, "%.1f s", time.toMillis() / 1e3);
    }
    return time.isZero() ? "0" : Math.max(1, time.toMillis()) + " ms";
  }
}
