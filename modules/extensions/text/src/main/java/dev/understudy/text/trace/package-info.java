/**
 * Editing traces: what people really typed, key press by key press, and the text that it came to.
 *
 * <p>{@link dev.understudy.text.trace.EditingTrace} reads them, {@link dev.understudy.text.trace.Replay}
 * types them again, each writer in a replica of its own.
 */
package dev.understudy.text.trace;
