package dev.understudy.notebook;

import dev.understudy.notebook.internal.shell.CellThread;

/**
 * Methods that the engine inserts calls to into every class of a cell. Public only because these
 * classes are in another package and class loader.
 */
public final class CellGuard {
  private CellGuard() {}

  /**
   * Throws an error if the cell of this thread was stopped, which ends any loop. Otherwise does
   * nothing.
   */
  public static void check() {
    if (Thread.currentThread() instanceof CellThread cell && cell.isCut()) {
      throw new CellCut();
    }
  }

  /**
   * Replaces {@code System.exit}, because a notebook that ended the JVM would look like one that
   * completed.
   *
   * @throws UnsupportedOperationException always
   */
  public static void exit(int status) {
    throw new UnsupportedOperationException("System.exit(" + status
        + ") in a cell would end the kernel: let the cell return or throw instead");
  }

  /**
   * Unwinds the stack of a stopped cell. It is an error, so that {@code catch (Exception)} in a
   * cell does not catch it.
   */
  private static final class CellCut extends Error {
    private static final long serialVersionUID = 1;

    CellCut() {
      super("the cell was cut off", null, false, false);
    }
  }
}
