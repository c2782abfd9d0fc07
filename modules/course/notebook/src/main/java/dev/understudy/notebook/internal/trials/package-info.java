/**
 * Checks that a notebook does what it says. {@link OutputComparison} compares a run with the saved
 * outputs, and a {@link Trial} describes what a learner is asked to try.
 */
package dev.understudy.notebook.internal.trials;
