/** The suite that judges the exercise on this lesson, and our own class alike. */
package dev.understudy.coordination.suite;
