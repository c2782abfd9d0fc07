/**
 * The command that drills a blueprint, or searches one of its promises.
 *
 * <p>Internal: the interface of {@code lab} is its command line.
 */
package dev.understudy.lab.blueprint;
