package dev.understudy.zoo.replica.chaos;

import dev.understudy.chaos.Batch;
import dev.understudy.chaos.Subject;
import java.util.ArrayList;
import java.util.List;

/** Plays many seeds of a subject, which must keep its promises. */
public final class Sweep {
  private static final int MAX_BATCHES = 5;

  private Sweep() {}

  /**
   * The broken promises with {@code count} seeds, beginning with {@code firstSeed}. The runs prove
   * something only if everything that the subject hopes for happens, and every kind of fault begins.
   * While something is missing, the same number of further seeds is played, up to four times.
   *
   * @return what is wrong, or still missing in the end
   */
  public static List<String> problems(Subject subject, long firstSeed, int count) {
    List<String> missing = new ArrayList<>(subject.hopes());
    List<String> faults = new ArrayList<>(
        subject.budget().kinds().stream().map(Class::getSimpleName).toList());
    for (int i = 0; i < MAX_BATCHES && (i == 0 || !missing.isEmpty() || !faults.isEmpty()); i++) {
      Batch batch = Batch.of(subject, firstSeed + (long) i * count, count);
      if (!batch.failed().isEmpty()) {
        return batch.problems();
      }
      missing.retainAll(batch.neverSeen());
      faults.removeAll(batch.faults().keySet());
    }
    missing.addAll(faults);
    return missing;
  }
}
