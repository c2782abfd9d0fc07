/** The drill that measures what each mode of replication costs. */
package dev.understudy.experiments.replica;
