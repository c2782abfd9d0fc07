package dev.understudy.notebook;

import java.util.concurrent.CountDownLatch;

/** Stands for a library that computes without end and heeds no interrupt. */
public final class Deaf {
  static final CountDownLatch LISTENS = new CountDownLatch(1);
  static volatile boolean enough;

  private Deaf() {}

  /** Returns when the test has had enough. */
  public static void listen() {
    LISTENS.countDown();
    while (!enough) {
      Thread.onSpinWait();
    }
  }
}
