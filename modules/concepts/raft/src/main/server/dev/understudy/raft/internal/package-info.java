/** What other modules need of a server. It is promised to nobody, and may change. */
package dev.understudy.raft.internal;
