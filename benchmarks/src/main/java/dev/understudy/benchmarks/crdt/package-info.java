/** Merges and replays of texts, with our types and with those of other libraries. */
package dev.understudy.benchmarks.crdt;
