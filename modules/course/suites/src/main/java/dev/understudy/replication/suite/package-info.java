/** The suites that judge exercises, and our own classes with them. */
package dev.understudy.replication.suite;
