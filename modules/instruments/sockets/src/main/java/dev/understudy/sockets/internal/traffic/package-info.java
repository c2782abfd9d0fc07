/**
 * What happened in a world: a {@link Tap} turns bytes into {@link Event events}, the {@link HttpLog}
 * keeps them, and {@link Story} and {@link Drawing} show them.
 */
package dev.understudy.sockets.internal.traffic;
