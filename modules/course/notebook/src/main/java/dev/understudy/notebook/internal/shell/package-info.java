/**
 * Runs cells in JShell, for the {@code CellEngine}. Start with {@link CellRun}. {@link
 * CellControl} executes the code so that it can be interrupted, {@link Displays} shows its values,
 * and {@link Tracebacks} explains its errors.
 */
package dev.understudy.notebook.internal.shell;
