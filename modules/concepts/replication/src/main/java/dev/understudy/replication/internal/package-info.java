/** What other modules need of a replica. It is promised to nobody, and may change. */
package dev.understudy.replication.internal;
