/**
 * Editors side by side in the browser, each on its own replica of a text, and a switch that cuts the
 * network between the replicas.
 *
 * <p>Browsers know only positions, and replicas only characters with ids. {@link
 * dev.understudy.editor.Screen} translates between them. Undo is that of CodeMirror: it reverts the
 * edits of its own editor and no others.
 *
 * <p>{@link dev.understudy.editor.NotebookEditor} uses the same CodeMirror for the cells of notebooks.
 */
package dev.understudy.editor;
