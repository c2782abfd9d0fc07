/** Clusters of real processes, ours and others, and their clients. */
package dev.understudy.benchmarks.processes;
