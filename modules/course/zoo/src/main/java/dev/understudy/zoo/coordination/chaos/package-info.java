/** What is put under chaos here: a lock, three sessions that want it, and the storage that it guards. */
package dev.understudy.zoo.coordination.chaos;
