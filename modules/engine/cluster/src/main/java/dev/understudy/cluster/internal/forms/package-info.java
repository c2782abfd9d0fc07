/**
 * Describes the types of an application as forms ({@link TypeForm}), and converts stored values from
 * one form to another ({@link Evolution}). It is promised to nobody, and may change.
 */
package dev.understudy.cluster.internal.forms;
