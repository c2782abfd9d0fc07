/** The suite that judges the exercise on version vectors, and also our own classes. */
package dev.understudy.activeactive.suite;
