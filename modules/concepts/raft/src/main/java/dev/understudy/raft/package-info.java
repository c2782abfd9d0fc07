/**
 * Start here: {@link RaftNode}, {@link RaftMessage}.
 *
 * <p><b>Problem.</b> When a leader fails, another node must take over by itself: without two leaders
 * that both accept writes, and without a write that was acknowledged and is gone.
 *
 * <p><b>Idea.</b> Time is divided into terms, each with at most one elected leader. The leader appends
 * writes to its log and replicates that; an entry is committed when a majority has stored it. A new
 * leader needs the votes of a majority, and nobody votes for a log that is behind its own: so every
 * leader has every committed entry.
 *
 * <p><b>Promises.</b> The five safety properties of Figure 3 of the paper; and a leader soon after a
 * majority of nodes is connected, whatever other links are broken. The five assume that a {@link
 * RaftNode} keeps its disk:
 *
 * <ul>
 *   <li>RF1 Election safety: no term has two leaders.
 *   <li>RF2 Leader append-only: while a node leads, its log only grows.
 *   <li>RF3 Log matching: two logs with the same term at an index are equal up to there.
 *   <li>RF4 Leader completeness: each leader has all that earlier terms have committed.
 *   <li>RF5 State machine safety: no two nodes apply different entries at one index.
 * </ul>
 *
 * <p><b>Source.</b> Ongaro and Ousterhout, "In Search of an Understandable Consensus Algorithm"
 * (extended version), 2014.
 *
 * <p><b>See it run.</b> {@link RaftStepper}, with SteppedNode and StepText, moves a cluster one message
 * at a time, with all its rules or without one.
 *
 * <p><b>Further.</b> {@link RaftServer} adds what a long life needs: your own {@link StateMachine},
 * snapshots, membership changes, leadership transfer, reads without the log, and sessions that expire.
 * Its source is in a folder of its own, {@code src/main/server}.
 *
 * <p><b>Left out.</b> Joint consensus, leader leases, and a state that does not fit in memory.
 */
package dev.understudy.raft;
