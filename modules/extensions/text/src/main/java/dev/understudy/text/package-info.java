/**
 * Start here: {@link SharedText}, {@link SimpleText}.
 *
 * <p><b>Problem.</b> Several people edit one text, each in a replica that works without the others,
 * even during a partition. Replicas cannot exchange positions: by the time that "insert at 5"
 * arrives, the text has changed.
 *
 * <p><b>Idea.</b> Each character gets an id and a fixed place in a tree, and replicas exchange
 * those. Replicas that have the same characters build the same tree, and so show the same text.
 *
 * <p><b>Promises.</b>
 *
 * <ul>
 *   <li>T1 Replicas that have received the same operations show the same text, in whatever order
 *       the operations arrived and however often.
 *   <li>T2 Two visible characters never change their order.
 *   <li>T3 With a single writer, the text behaves like a plain string.
 *   <li>T4 Text typed at the same place at the same time stays in one piece, forwards and
 *       backwards.
 *   <li>T6 A surrogate pair is never split.
 * </ul>
 *
 * <p>An operation, a delta and the complete state have the same form and are merged alike.
 * {@link TextCodec} writes each of them as bytes. {@link Text} behaves like {@code SimpleText}, and
 * is faster for long texts.
 *
 * <p><b>Source.</b> Weidner and Kleppmann, "The Art of the Fugue: Minimizing Interleaving in
 * Collaborative Text Editing" (2023).
 *
 * <p><b>Left out.</b> The paper's variant FugueMax, which avoids interleaving in a few more cases.
 * Forgetting deleted characters. Formatting and undo.
 */
package dev.understudy.text;
