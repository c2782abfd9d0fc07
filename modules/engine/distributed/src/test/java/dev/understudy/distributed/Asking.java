package dev.understudy.distributed;

import dev.understudy.cluster.Cluster;
import dev.understudy.cluster.Outcome;
import io.vertx.core.Future;
import java.util.function.Supplier;

/** What clients do whose machine may be busier than their patience allows for. */
final class Asking {
  private static final int MAX_ATTEMPTS = 12; // of 10 s each

  private Asking() {}

  /**
   * Asks again after a timeout, and returns the answer. Any other failure fails the test. A write that
   * is asked again may find its own value: look at what is read afterwards.
   */
  static String untilDone(Cluster cluster, Supplier<Future<Outcome<String>>> operation) {
    for (int attempt = 1; ; attempt++) {
      Outcome<String> outcome = cluster.await(operation.get());
      if (outcome instanceof Outcome.Ok<String> ok) {
        return ok.value();
      }
      if (attempt == MAX_ATTEMPTS || !outcome.toString().contains("no answer within")) {
        throw new AssertionError("attempt " + attempt + " ended with " + outcome);
      }
      System.out.println("REPEATED an operation: " + outcome);
    }
  }
}
