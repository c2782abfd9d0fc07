/**
 * Start here: {@link Reader}, then {@link Serving}. Clients read from replicas that may lag, and
 * know how current the answer is.
 *
 * <p><b>Problem.</b> A get through the leader's log is always current, but puts load on the leader.
 * Other replicas could answer, close to the client and in any number. But each lags by an amount
 * that the client does not know: a client may write a value, read it, and not find it.
 *
 * <p><b>Idea.</b> Two guarantees cost little. First, a {@link dev.understudy.cluster.Position} says
 * what a client has seen. So a replica can answer if it has that entry, wait if the entry is still
 * to come, or report that it is lost. Second, a replica can say how old its answer is at most: it
 * asks the replica that it follows, which asks the one that it follows, up to a leader that a
 * majority confirms. Clocks are never compared: each replica measures only how long it has waited.
 *
 * <p><b>Reading the code</b>, in this order: {@code Reader} (the client); {@link ReadMessage};
 * {@code Serving} (the part of the replica); {@code Ages} (how a replica learns how old its data
 * is). {@link ReadRules} contains the rules that must never be left out.
 *
 * <p><b>Promises.</b> Each is broken by twins in the module {@code zoo}.
 *
 * <ul>
 *   <li>V1 A client finds what it has read before and the writes that were acknowledged to it
 *       (monotonic reads, read your writes), or is told that it is lost. It is also told so if that
 *       can no longer be determined: when only a snapshot covers the position, and there was
 *       another leader since.
 *   <li>V2 An answer with an age contains everything that was committed that long before the
 *       request. The answers of a deposed or isolated leader, and of all replicas that follow it,
 *       get older, and say so.
 *   <li>V3 Only committed values are returned. A leader applies entries that may still be lost, but
 *       does not return them.
 * </ul>
 *
 * <p><b>Assumed.</b> Clocks may show any date, and may run fast. A slow clock must not be slower
 * than {@code ReadRules} says, by default by a thousandth.
 *
 * <p><b>Limits.</b> With ASYNC, committed entries may be lost, and a deposed leader continues to
 * commit alone; V2 and V3 then refer to what the confirmed leader had committed. A write that was
 * acknowledged earlier than the mode requires, at its client's request, appears in answers only
 * when it is committed. A promoted standby asks nobody, so its age says nothing about members that
 * are still running.
 *
 * <p><b>Source.</b> Session guarantees: Terry and others, 1994. The confirmation of the leader by a
 * majority: Raft's ReadIndex (Ongaro, "Consensus: Bridging Theory and Practice", 2014, §6.4).
 * Positions that clients keep: MySQL's {@code WAIT_FOR_EXECUTED_GTID_SET}, MongoDB's causal
 * consistency. Bounded staleness: a consistency level of Azure Cosmos DB, and a kind of read in
 * Spanner; both compare clocks.
 *
 * <p><b>Left out.</b> Linearizable reads, because a get through the log is one. Leases, which save
 * the leader these confirmations but rely more on clocks.
 */
package dev.understudy.replication.reads;
