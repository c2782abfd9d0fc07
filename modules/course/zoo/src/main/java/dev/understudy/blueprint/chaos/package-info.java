/** Whole designs of the lesson blueprint, as subjects of chaos. */
package dev.understudy.blueprint.chaos;
