/**
 * The search for faults. {@link WorldSearch} draws and shrinks them, {@link WorldRun} plays them, and
 * {@link Tally} says what a search has tested.
 */
package dev.understudy.sockets.internal.search;
