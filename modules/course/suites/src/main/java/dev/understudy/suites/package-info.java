/** The suite that judges the exercise on write-ahead logs, and also our own journal. */
package dev.understudy.suites;
