package dev.understudy.benchmarks.processes;

/** A JVM that outlives a killed benchmark would disturb the next measurement. */
public final class Parent {
  private Parent() {}

  /** Ends this JVM and the processes that it has started as soon as its parent has ended. */
  public static void endWith() {
    ProcessHandle self = ProcessHandle.current();
    self.parent().ifPresent(parent -> {
      var _ = parent.onExit().thenRun(() -> {
        self.children().forEach(ProcessHandle::destroy);
        Runtime.getRuntime().halt(1);
      });
    });
  }
}
