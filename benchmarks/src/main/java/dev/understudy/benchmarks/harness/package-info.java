/** The systems that the JMH benchmarks start in their own JVM, and the load on them. */
package dev.understudy.benchmarks.harness;
