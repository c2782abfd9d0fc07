/**
 * Runs Java notebooks: one engine based on {@code jdk.jshell}, with three front ends. Start here:
 * {@link CellEngine}.
 *
 * <ul>
 *   <li>{@code CellEngine} runs cells. It waits for the code of a cell, but not for threads that
 *       the code has started. An endless loop ends by an interrupt or when the cell's time limit is
 *       reached.
 *   <li>{@link NotebookRunner} and {@link ChildJvmRunner} run whole notebooks, and compare their
 *       outputs with the committed ones or replace them.
 *   <li>{@link HtmlPage} and {@link PageServer} show notebooks in a browser.
 *   <li>{@link dev.understudy.notebook.kernel} is a kernel for Jupyter.
 * </ul>
 *
 * <p>A notebook runs in every Java kernel if it uses no features of a particular one, such as
 * built-in functions, or magics other than {@code %jars}. The output of a cell is the value of its last expression. A value
 * can define its appearance with a public method {@code Map<String, String> mimeBundle()}. {@link
 * NotebookLint} finds violations of these rules.
 *
 * <p>Left out: JSON as a MIME type of a value, widgets, attachments of text cells.
 */
package dev.understudy.notebook;
