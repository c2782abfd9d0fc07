/**
 * Runs one node, in the same way in every world. Start here: {@link Turns}, the cycle of handling
 * events, flushing the journal and sending the {@link Outbox}.
 *
 * <p>Each {@code Node} passes its calls to a {@link NodeCore}, and is called back through
 * {@link NodeHooks}. For each start it gets an {@link IncarnationRuntime}, which owns the turns, the
 * inbox, the outbox and the timers. Calls from outside come through the {@link Entrance}, and a
 * crash kills the node's {@link Life}. Time and the network come from a {@link NodeWorld}.
 *
 * <p>{@link ObservedPromises} and {@link RetryBrake} look inside the futures of Vert.x, because each
 * simpler design fails tests of {@code EntranceContract} or {@code EntranceScenarioTest}:
 *
 * <ul>
 *   <li>With plain promises, a callback that reads the result of a refused call unchecked fails the run.
 *       To excuse every such callback would hide real bugs after a failover.
 *   <li>Slowing down after a number of refusals takes separate calls for retries: 150 of 200 calls to a
 *       closed simulation never end.
 *   <li>Counting how deeply our own callbacks are nested misses a loop through {@code map}, which
 *       overflows the stack.
 *   <li>With the height of the stack and a count, a simulated loop makes 10,000 attempts instead of 62.
 * </ul>
 */
package dev.understudy.cluster.internal.node;
