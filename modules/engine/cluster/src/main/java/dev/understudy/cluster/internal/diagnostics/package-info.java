/**
 * Finds the common mistakes of a protocol, and words them for its author. {@link Safeguards} sees
 * what one node sends, copies it, and stops a run whose messages multiply. {@link
 * Warnings} logs the mistakes with which a run goes on, and {@link Failure} describes an
 * exception. None of this changes the run of a correct protocol, so a first reader can skip it.
 */
package dev.understudy.cluster.internal.diagnostics;
