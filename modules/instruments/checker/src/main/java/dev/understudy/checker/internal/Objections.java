package dev.understudy.checker.internal;

import dev.understudy.checker.DrillRun;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The immutable violations of a drill. Public reports offer them as a list of sentences, and this
 * list also knows the kind of each, so that no verdict depends on their words.
 */
public final class Objections extends AbstractList<String> {
  private final List<Objection> all;

  /** Copies the list. */
  public Objections(List<Objection> all) {
    this.all = List.copyOf(all);
  }

  /** The violations of a report. Plain sentences are broken promises. */
  public static Objections of(List<String> violations) {
    return violations instanceof Objections known
        ? known
        : new Objections(violations.stream().map(Objection::broken).toList());
  }

  /** The violations of several reports, in their order. */
  public static Objections ofAll(Stream<List<String>> violations) {
    return new Objections(violations.flatMap(some -> of(some).all.stream()).toList());
  }

  /** A copy of the run with one more violation, to whose text the seed is added. */
  public static DrillRun addTo(DrillRun run, Objection objection) {
    List<Objection> more = new ArrayList<>(of(run.violations()).all);
    more.add(
        new Objection("seed " + run.seed() + ": " + objection.text(), objection.isUndecided()));
    return new DrillRun(
        run.seed(),
        run.acknowledged(),
        run.lostKeys(),
        run.setAside(),
        run.rpo(),
        run.rto(),
        run.simulated(),
        new Objections(more));
  }

  /** Both kinds, in their order. */
  public List<Objection> all() {
    return all;
  }

  /** The sentences about broken promises. */
  public List<String> broken() {
    return all.stream().filter(it -> !it.isUndecided()).map(Objection::text).toList();
  }

  /** The sentences about checks that gave up. */
  public List<String> undecided() {
    return all.stream().filter(Objection::isUndecided).map(Objection::text).toList();
  }

  @Override
  public String get(int index) {
    return all.get(index).text();
  }

  @Override
  public int size() {
    return all.size();
  }
}
