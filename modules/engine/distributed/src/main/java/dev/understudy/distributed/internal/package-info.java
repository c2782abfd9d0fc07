/** What other modules need of a cluster file. It is promised to nobody, and may change. */
package dev.understudy.distributed.internal;
