/**
 * The live clusters of the playground. Start with {@link Game}; {@link ReplicationGame} is a short
 * example. Each design of a concept is a game of its own, so the same moves can be played against all.
 */
package dev.understudy.zoo.games;
