/**
 * Start here: {@link Label}, then {@link Standby}. Standbys are replicas that are not members of
 * the cluster, and that can follow each other (cascading replication).
 *
 * <p><b>Problem.</b> Remote copies must not delay writes, and the leader should not have to send
 * everything to each of them. So standbys follow a member or another standby. But when one of them
 * loses its upstream, it might choose a new one that is its own downstream.
 *
 * <p><b>Idea.</b> A standby subscribes to an upstream, starting from its own position, and receives
 * committed entries. The leader counts its beats, and each beat is passed down the tree as a {@code
 * Label}, which gets worse with every step. A replica may only follow one with a better label. A
 * standby that has lost its upstream gets no new beats, so none of its downstreams ever has a
 * better label; a replica that still hears from the leader soon has one.
 *
 * <p><b>Reading the code</b>, in this order: {@code Label}; {@code StandbyMessage}; {@link
 * Downstreams} (what every replica does for its downstreams); {@link Root} (the part of a member);
 * {@code Place} (which upstream a standby follows); {@code Standby} (the node). {@link TreeRules}
 * contains the rules that must never be left out.
 *
 * <p><b>Promises.</b> R4, R5 and R7 are each broken by a twin in the module {@code zoo}.
 *
 * <ol>
 *   <li>R4 At every moment a standby's log is a prefix of its upstream's, except for entries that a
 *       later epoch does not have, which it removes when it hears of that. It contains only
 *       committed entries.
 *   <li>R5 A standby that has heard of a later epoch accepts nothing from an earlier one.
 *   <li>R7 No standby ever follows one of its own downstreams, whatever crashes or gets lost. A
 *       downstream is not ahead of its upstream.
 *   <li>R8 In the end every standby that reaches a member, directly or through other standbys, has
 *       the leader's log.
 *   <li>R9 The number of entries under way to a downstream is bounded. Further entries stay in the
 *       log, which is kept anyway.
 * </ol>
 *
 * <p>A label that a replica has passed on must survive a crash. Otherwise that replica could follow
 * a standby that relies on the label. It is saved some beats ahead, so that a beat costs no flush;
 * for this number of beats, a restarted standby finds no replica with a better label.
 *
 * <p><b>Source.</b> Cascading replication follows PostgreSQL. The labels are sequence numbers as in
 * DSDV (Perkins and Bhagwat, 1994). The rule that a node may only follow one that is nearer than it
 * ever was itself is the feasibility condition of loop-free distance vectors (Garcia-Luna-Aceves,
 * 1993).
 *
 * <p><b>Left out.</b> Choosing the nearest upstream: a standby stays with its upstream while it
 * hears from the leader. A standby that has lost its disk must be started under another name.
 * Promoting a standby asks no other node, so the operator must know that all members are gone.
 */
package dev.understudy.replication.standby;
