package dev.understudy.detection.zoo;

import dev.understudy.detection.chaos.DetectionSubject;
import dev.understudy.zoo.Entry;
import dev.understudy.zoo.Exhibit;
import java.util.List;

/** The broken twins of failure detectors. */
public final class DetectionExhibits {
  private DetectionExhibits() {}

  /** All of them. */
  public static List<Exhibit> all() {
    return List.of(new Entry("Z23", new KnowsNoPause(DetectionSubject.INTERVAL), "F3")
        .subjects(
            name -> new DetectionSubject(name, () -> new KnowsNoPause(DetectionSubject.INTERVAL)),
            DetectionSubject.phiAccrual())
        .does("allows for no pause, and takes the deviation of the intervals for a constant")
        .needs("pause or lost heartbeat", "Akka, acceptable-heartbeat-pause"));
  }
}
