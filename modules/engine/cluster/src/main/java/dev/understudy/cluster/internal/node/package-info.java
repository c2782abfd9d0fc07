/**
 * Runs one node, in the same way in every world. Start here: {@link Turns}, the cycle of handling
 * events, flushing the journal and sending the {@link Outbox}.
 *
 * <p>Each {@code Node} passes its calls to a {@link NodeCore}, and is called back through
 * {@link NodeHooks}. For each start it gets an {@link IncarnationRuntime}, which owns the turns, the
 * inbox, the outbox and the timers. Calls from outside come through the {@link Entrance}, and a
 * crash kills the node's {@link Life}. Time and the network come from a {@link NodeWorld}.
 */
package dev.understudy.cluster.internal.node;
