package dev.understudy.cluster.internal;

import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** The one warning that a simulated cluster gives of a wrong merge function. */
public final class MergeWarning {
  private final Consumer<String> log;
  private final UnaryOperator<Object> copier;
  private boolean isGiven; // a simulation runs on one thread at a time

  /** Creates the warning of a cluster. */
  public MergeWarning(Consumer<String> log, UnaryOperator<Object> copier) {
    this.log = log;
    this.copier = copier;
  }

  /** Called on the context of a simulated node: offers this warning to it and to its guest. */
  public void offer() {
    Vertx.currentContext().put(MergeWarning.class, this);
  }

  /** The warning of the calling node's cluster; null in real time, and once it was given. */
  public static MergeWarning ifStillDue() {
    Context context = Vertx.currentContext();
    MergeWarning warning = context == null ? null : context.get(MergeWarning.class);
    return warning == null || warning.isGiven ? null : warning;
  }

  /** A record with copies of its collections and arrays, in case a merge changes its arguments. */
  @SuppressWarnings("unchecked") // a copy has the class of its original
  public <R extends Record> R copyOf(R value) {
    return (R) copier.apply(value);
  }

  /** Gives the warning; the text continues "the merge function". */
  public void warn(String brokenLaw) {
    isGiven = true;
    log.accept(brokenLaw);
  }
}
