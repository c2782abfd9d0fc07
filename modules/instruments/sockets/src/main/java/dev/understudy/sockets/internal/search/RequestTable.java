package dev.understudy.sockets.internal.search;

import dev.understudy.sockets.internal.traffic.Event;
import dev.understudy.sockets.internal.traffic.HttpLog;
import dev.understudy.sockets.internal.traffic.HttpLog.Body;
import dev.understudy.sockets.internal.traffic.Ids;
import dev.understudy.sockets.internal.traffic.NodeStep;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What became of each kind of request, in one run or in all. A refused connection has carried no
 * request yet, so it counts in a row for its port.
 */
final class RequestTable {
  private static final int MAX_ROWS = 14;
  private static final int MAX_WARNINGS = 5;
  private static final int MAX_REQUEST_CHARS = 60;
  private static final int MAX_NAMES = 12; // at one place of a path; more are taken for ids
  private static final int MAX_UNFOLDED_KINDS = 20_000;
  private static final int FIRST_ERROR = 400;
  private static final int FIRST_SERVER_ERROR = 500;

  /** Each part begins with its separator. A connect has none. */
  private record Kind(String server, String method, List<String> parts) {
    static Kind of(String server, Event.Request request) {
      return new Kind(server, request.method(), Ids.partsOfRoute(request.target()));
    }

    Kind before(int place) {
      return new Kind(server, method, parts.subList(0, place));
    }

    String withoutDigitsAt(int place) {
      return Ids.partsOfTarget(String.join("", parts)).get(place);
    }

    Kind withIdAt(int place, String mask) {
      return with(place, parts.get(place).replaceFirst("(?s)(.).+", "$1" + mask));
    }

    Kind with(int place, String part) {
      List<String> masked = new ArrayList<>(parts);
      masked.set(place, part);
      return new Kind(server, method, masked);
    }

    String request() {
      String text = (method + " " + String.join("", parts)).strip();
      int half = MAX_REQUEST_CHARS / 2;
      return text.length() <= MAX_REQUEST_CHARS
          ? text
          : text.substring(0, half) + "…" + text.substring(text.length() - half);
    }
  }

  private static final class Row {
    final Map<String, Long> outcomes = new TreeMap<>();
    final Set<Body> bodies = EnumSet.noneOf(Body.class); // of the answers below 400
    final Set<Body> rehearsedBodies = EnumSet.noneOf(Body.class);
    long faults;
    long runsWithErrors;
    boolean hasClientErrors; // a status 4xx
    boolean isShown; // a port that accepts every connection is not

    void count(String outcome) {
      outcomes.merge(outcome, 1L, Long::sum);
    }

    /** A stream may be endless, so an open one is a success unless others were cut off. */
    boolean hasSucceeded() {
      return Stream.of(bodies, rehearsedBodies)
          .anyMatch(seen -> seen.contains(Body.WHOLE) || seen.equals(Set.of(Body.OPEN)));
    }

    void add(Row other) {
      other.outcomes.forEach((outcome, count) -> outcomes.merge(outcome, count, Long::sum));
      faults += other.faults;
      runsWithErrors += other.runsWithErrors;
      bodies.addAll(other.bodies);
      rehearsedBodies.addAll(other.rehearsedBodies);
      hasClientErrors |= other.hasClientErrors;
      isShown |= other.isShown;
    }

    String words() {
      return outcomes.entrySet().stream()
          .map(it -> it.getKey() + " (" + it.getValue() + ")")
          .collect(Collectors.joining(", "));
    }
  }

  private final Map<Kind, Row> rows = new LinkedHashMap<>();
  private int runs;

  void onAnswer(HttpLog.Message head, Body body) {
    int status = ((Event.Answer) head.event()).status();
    Row row = row(Kind.of(head.sent().from(), head.event().request()));
    row.count(status + (body == Body.CUT_OFF ? " cut off" : ""));
    if (status < FIRST_ERROR) {
      row.bodies.add(body);
    }
    row.runsWithErrors = status < FIRST_ERROR && body != Body.CUT_OFF ? row.runsWithErrors : 1;
    row.hasClientErrors |= status >= FIRST_ERROR && status < FIRST_SERVER_ERROR;
    row.isShown = true;
  }

  void onConnect(Event.Connect connect) {
    Row row = row(new Kind(connect.server(), "connect to port " + connect.port(), List.of()));
    row.count(connect.result().words);
    if (connect.result() == Event.Connect.Result.ACCEPTED) {
      row.bodies.add(Body.WHOLE);
    } else {
      row.isShown = true;
    }
  }

  void onOverdue(HttpLog.Message request) {
    Row row = row(Kind.of(request.sent().to(), request.event().request()));
    row.count("no answer");
    row.isShown = true;
  }

  /** A fault has come just after this step. */
  void onFault(NodeStep step) {
    Event head = step.event() instanceof Event.Chunk chunk ? chunk.head() : step.event();
    if (head.request() != null) {
      boolean isClient = (head instanceof Event.Request) == (step.verb() == NodeStep.Verb.SENT);
      row(Kind.of(isClient ? step.peer() : step.node(), head.request())).faults++;
    }
  }

  void add(RequestTable run) {
    runs++;
    run.rows.forEach((kind, row) -> row(kind).add(row));
    if (rows.size() > MAX_UNFOLDED_KINDS) {
      foldIds();
    }
  }

  /** A run without faults is not counted, but it shows what works. */
  void addRehearsal(RequestTable run) {
    run.rows.forEach((kind, row) -> row(kind).rehearsedBodies.addAll(row.bodies));
  }

  /** The table, which begins with what never succeeded. It is empty if there was no request. */
  List<String> lines() {
    List<Kind> kinds = shownKinds();
    List<List<String>> cells = new ArrayList<>();
    cells.add(List.of("server", "request", "aimed faults", "outcomes"));
    kinds.stream()
        .limit(MAX_ROWS)
        .forEach(kind -> cells.add(cells(kind.server(), kind.request(), row(kind))));
    if (kinds.size() > MAX_ROWS) {
      Row rest = new Row();
      kinds.stream().skip(MAX_ROWS).map(this::row).forEach(rest::add);
      cells.add(cells("…", (kinds.size() - MAX_ROWS) + " more", rest));
    }
    String format =
        "  %-" + width(cells, 0) + "s  %-" + width(cells, 1) + "s  %" + width(cells, 2) + "s  %s";
    return kinds.isEmpty()
        ? List.of()
        : cells.stream()
            .map(line -> String.format(Locale.ROOT, format, line.toArray()))
            .toList();
  }

  List<String> warnings() {
    List<Kind> failed =
        shownKinds().stream().filter(kind -> !row(kind).hasSucceeded()).toList();
    List<String> warnings = new ArrayList<>();
    for (Kind kind : failed.subList(0, Math.min(failed.size(), MAX_WARNINGS))) {
      warnings.add(kind.request() + " at '" + kind.server() + "' never succeeded: "
          + row(kind).words() + ". If it should, make it work without faults first");
    }
    if (failed.size() > MAX_WARNINGS) {
      warnings.add("in all, " + failed.size() + " kinds of request never succeeded");
    }
    return warnings;
  }

  private List<Kind> shownKinds() {
    foldIds();
    return rows.keySet().stream()
        .filter(kind -> row(kind).isShown)
        .sorted(Comparator.comparing((Kind kind) -> row(kind).hasSucceeded())
            .thenComparing(Kind::server)
            .thenComparing(Kind::request))
        .toList();
  }

  /** An id without digits, such as a user's name, shows only in the number of its siblings. */
  private void foldIds() {
    int longest =
        rows.keySet().stream().mapToInt(kind -> kind.parts().size()).max().orElse(0);
    IntStream.range(0, longest)
        .forEach(place -> rows.keySet().stream()
            .filter(kind -> kind.parts().size() > place)
            .collect(Collectors.groupingBy(kind -> kind.before(place)))
            .values()
            .forEach(siblings -> fold(siblings, place)));
  }

  /**
   * A kind that gets only errors, in most runs, must not hide among siblings that succeed. A few
   * keep their names. Many with a status 4xx are unknown ids; many others share a row of their own.
   */
  private void fold(List<Kind> siblings, int place) {
    boolean areIds =
        siblings.stream().map(kind -> kind.withoutDigitsAt(place)).distinct().count() > MAX_NAMES;
    Function<Kind, Kind> folded =
        kind -> areIds ? kind.withIdAt(place, "*") : kind.with(place, kind.withoutDigitsAt(place));
    Set<Kind> working = siblings.stream()
        .filter(kind -> row(kind).bodies.contains(Body.WHOLE))
        .map(folded)
        .collect(Collectors.toSet());
    Map<Boolean, Set<String>> brokenNames = siblings.stream()
        .filter(kind -> isBroken(row(kind)))
        .collect(Collectors.partitioningBy(
            kind -> row(kind).hasClientErrors,
            Collectors.mapping(kind -> kind.parts().get(place), Collectors.toSet())));
    Map<Kind, Row> unfolded = new LinkedHashMap<>();
    siblings.forEach(kind -> unfolded.put(kind, rows.remove(kind)));
    unfolded.forEach((kind, row) -> {
      Kind shared = folded.apply(kind);
      if (isBroken(row) && brokenNames.get(row.hasClientErrors).size() <= MAX_WARNINGS) {
        row(kind).add(row);
      } else if (isBroken(row) && !row.hasClientErrors && working.contains(shared)) {
        row(kind.withIdAt(place, "(some)")).add(row);
      } else {
        row(shared).add(row);
      }
    });
  }

  /** A single error may be the work of a fault. */
  private boolean isBroken(Row row) {
    return !row.hasSucceeded()
        && 2 * row.runsWithErrors > runs
        && row.outcomes.values().stream().mapToLong(count -> count).sum() > 1;
  }

  private Row row(Kind kind) {
    return rows.computeIfAbsent(kind, first -> new Row());
  }

  private static List<String> cells(String server, String request, Row row) {
    return List.of(server, request, Long.toString(row.faults), row.words());
  }

  private static int width(List<List<String>> cells, int column) {
    return cells.stream().mapToInt(line -> line.get(column).length()).max().orElseThrow();
  }
}
