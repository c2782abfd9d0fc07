/**
 * Describes the types of an application as forms ({@link TypeForm}), compares the forms of two
 * releases ({@link Doubts}), and converts stored values from one form to another ({@link Evolution}).
 * It is promised to nobody, and may change.
 */
package dev.understudy.cluster.internal.forms;
