/** The suites that judge the exercises on fencing, and our own classes alike. */
package dev.understudy.fencing.suite;
