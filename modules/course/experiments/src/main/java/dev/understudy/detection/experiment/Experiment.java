package dev.understudy.detection.experiment;

import dev.understudy.checker.Median;
import dev.understudy.detection.experiment.Watch.Suspicion;
import dev.understudy.sim.RandomStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * Lets each setting watch the same process, hour after hour. Each hour has one kind of {@link
 * Trouble}, in turn, and ends with a crash of the process. The same seed gives the same results.
 */
public final class Experiment {
  private static final int OBSERVERS = 5;
  private static final List<Trouble> KINDS = List.of(Trouble.values());

  /** How many observers watch, and how many of them have to suspect the process. */
  private record Group(int needed, int observers) {}

  private static final List<Group> GROUPS =
      List.of(new Group(1, 1), new Group(2, 3), new Group(3, OBSERVERS));

  /** The figures of one setting with one group of observers. */
  private static final class Tally {
    final Setting setting;
    final Group group;
    final List<Long> detections = new ArrayList<>(); // in ms
    final Map<Trouble, Integer> falseAlarms = new EnumMap<>(Trouble.class);

    Tally(Setting setting, Group group) {
      this.setting = setting;
      this.group = group;
    }
  }

  private final long seed;
  private final List<List<Tally>> tallies; // a list for each setting
  private final Map<Trouble, Integer> troubles = new EnumMap<>(Trouble.class); // counts so far
  private int hours;

  /** Prepares an experiment with these settings. */
  public Experiment(List<Setting> settings, long seed) {
    this.seed = seed;
    tallies = settings.stream()
        .map(setting -> GROUPS.stream().map(group -> new Tally(setting, group)).toList())
        .toList();
  }

  /**
   * Runs this number of hours and returns the results. After four hours each kind of trouble has
   * occurred.
   */
  public static List<Result> run(List<Setting> settings, int hours, long seed) {
    Experiment experiment = new Experiment(settings, seed);
    IntStream.range(0, hours).forEach(hour -> experiment.runHour());
    return experiment.results();
  }

  /** Runs the next hour. */
  public void runHour() {
    Trouble trouble = KINDS.get(hours % KINDS.size());
    Hour hour = new Hour(trouble, OBSERVERS, new RandomStream(seed, "hour " + hours));
    for (List<Tally> ofSetting : tallies) {
      RandomStream random = new RandomStream(seed, "observers " + hours);
      List<List<Suspicion>> suspicions = IntStream.range(0, OBSERVERS)
          .mapToObj(observer -> Watch.of(ofSetting.get(0).setting, hour, observer, random))
          .toList();
      ofSetting.forEach(tally -> count(tally, hour, suspicions));
    }
    troubles.merge(trouble, Hour.TROUBLES, Integer::sum);
    hours++;
  }

  private static void count(Tally tally, Hour hour, List<List<Suspicion>> suspicions) {
    List<Suspicion> all = suspicions.subList(0, tally.group.observers).stream()
        .flatMap(List::stream)
        .toList();
    // A group begins to suspect the process at a moment at which one of its observers does.
    List<Long> alarms = all.stream()
        .map(Suspicion::from)
        .filter(at -> all.stream().filter(one -> one.isAt(at)).count() >= tally.group.needed)
        .sorted()
        .toList();
    TreeSet<Integer> mistaken = new TreeSet<>(); // the troubles that were taken for a crash
    alarms.stream().filter(at -> at < hour.crash()).map(Hour::latest).forEach(mistaken::add);
    tally.falseAlarms.merge(hour.trouble(), mistaken.size(), Integer::sum);
    tally.detections.add(
        alarms.stream().filter(at -> at >= hour.crash()).findFirst().orElseThrow() - hour.crash());
  }

  /** The results so far: for each setting one observer alone, 2 of 3, and 3 of 5. */
  public List<Result> results() {
    return tallies.stream().flatMap(List::stream).map(this::result).toList();
  }

  private Result result(Tally tally) {
    Map<Trouble, Double> shares = new EnumMap<>(Trouble.class);
    troubles.forEach(
        (trouble, count) -> shares.put(trouble, 100.0 * tally.falseAlarms.get(trouble) / count));
    return new Result(
        tally.setting.name(),
        tally.group.needed,
        tally.group.observers,
        Median.of(tally.detections).orElseThrow() / 1000.0,
        Collections.max(tally.detections) / 1000.0,
        shares);
  }
}
