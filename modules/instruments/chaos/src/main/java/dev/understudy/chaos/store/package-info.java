/**
 * Start here: {@link StoreLevel}, then {@code Tactics}. A black-box search for mistakes in a
 * replicated key-value store. {@link dev.understudy.chaos.Chaos#linearizableStore} runs it.
 *
 * <p><b>Problem.</b> Faults at random times on random nodes rarely meet the few milliseconds in which
 * a protocol is vulnerable, and clients that follow the leader never ask a deposed one.
 *
 * <p><b>Idea.</b> The faults are aimed by what shows from outside: which node acknowledged
 * the last write, which nodes have begun to talk to each other, and whose disk grows. One reader stays
 * with each node, and old requests are sent again much later. Nothing depends on the state of a node,
 * on the types of its messages or on its timeouts.
 *
 * <p><b>Left out.</b> Lost or corrupted disks, and changes of membership.
 */
package dev.understudy.chaos.store;
