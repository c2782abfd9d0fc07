/** Lets a learner's election run a store. */
package dev.understudy.blueprint.suite;
