/** Judges the capstone exercise. */
package dev.understudy.systems.suite;
