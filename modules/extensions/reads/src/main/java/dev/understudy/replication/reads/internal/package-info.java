/** What other modules need of a reader. It is promised to nobody, and may change. */
package dev.understudy.replication.reads.internal;
