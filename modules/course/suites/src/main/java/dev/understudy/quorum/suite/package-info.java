/** The suites that judge exercises, and also our own classes. */
package dev.understudy.quorum.suite;
