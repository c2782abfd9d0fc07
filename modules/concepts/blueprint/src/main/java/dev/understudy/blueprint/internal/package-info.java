/**
 * What other modules need of a blueprint, and helpers that need nothing of it. It is promised to
 * nobody, and may change.
 */
package dev.understudy.blueprint.internal;
