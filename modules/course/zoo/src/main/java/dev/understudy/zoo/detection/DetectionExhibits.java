package dev.understudy.zoo.detection;

import dev.understudy.chaos.hunt.Exhibit;
import dev.understudy.chaos.hunt.ExhibitEntry;
import dev.understudy.zoo.detection.chaos.DetectionSubject;
import java.util.List;

/** The broken twins of failure detectors. */
public final class DetectionExhibits {
  private DetectionExhibits() {}

  /** All of them. */
  public static List<Exhibit> all() {
    return List.of(new ExhibitEntry("Z23", new KnowsNoPause(DetectionSubject.INTERVAL), "F3")
        .subjects(
            name -> new DetectionSubject(name, () -> new KnowsNoPause(DetectionSubject.INTERVAL)),
            DetectionSubject.phiAccrual())
        .does("allows for no pause, and takes the deviation of the intervals for a constant")
        .needs("pause or lost heartbeat", "Akka, acceptable-heartbeat-pause"));
  }
}
