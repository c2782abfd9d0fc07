package dev.understudy.detection.suite;

import dev.understudy.detection.FailureDetector;
import dev.understudy.detection.PhiAccrual;
import java.time.Duration;

/** The suite of exercise 09 judges our own class. */
class PhiAccrualSuiteTest extends FailureDetectorSuite {
  @Override
  protected FailureDetector detector(Duration expected, Duration acceptablePause) {
    return new PhiAccrual(8, expected, acceptablePause);
  }
}
