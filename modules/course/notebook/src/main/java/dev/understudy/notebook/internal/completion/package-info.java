/**
 * Answers Tab and Shift+Tab. A {@link Draft} compiles the cell that is being typed, and the other
 * classes ask it what the names at the cursor mean.
 */
package dev.understudy.notebook.internal.completion;
