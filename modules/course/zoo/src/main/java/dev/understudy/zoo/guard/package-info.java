/** Checks that a seed gives the same run in every process. Start here: {@link Guard}. */
package dev.understudy.zoo.guard;
