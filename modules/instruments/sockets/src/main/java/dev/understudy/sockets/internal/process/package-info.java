/**
 * What a rewritten call does in a simulated process. Start with {@link SimulatedJvm} and {@link Call}.
 * What would take more than a few lines to imitate is refused, or gets a warning.
 */
package dev.understudy.sockets.internal.process;
