/**
 * Encodes, copies and measures records. {@link RecordSerializer} writes them as JSON or CBOR, and
 * refuses one that a {@link Comparison} finds changed when it is read back. {@link
 * RecordWalk} copies them within one process, so that a sender and a receiver share no list. This is
 * the first of the engine's packages, and it knows neither journals nor nodes.
 */
package dev.understudy.cluster.internal.codec;
