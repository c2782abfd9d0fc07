/**
 * Start here: {@link StandbyDrill}, {@link StandbyStage}, {@link Archivist}.
 *
 * <p><b>Problem.</b> A copy that takes over at once and without loss needs machines that run all
 * the time, and writes that wait for it. A copy that costs nothing in normal operation takes over
 * late and lacks data. Neither choice is wrong, but it should be made with figures.
 *
 * <p><b>Idea.</b> The lesson measures the same failure with three {@link StandbyKind}s: a member in
 * sync (hot), a standby that follows asynchronously (warm), and a machine that is restored from the
 * last backup (cold). {@link StandbyDrill} destroys the leader's machine with its disk and reports
 * RTO, RPO and {@link Cost} for each. {@link RegionDrill} combines them: members in sync in the
 * home region, a standby in another region, and backups in a third place. Each {@link Disaster} is
 * handled by the fastest one that survives.
 *
 * <p><b>How a replica is backed up.</b> An {@link Archivist} reads the entries that were committed
 * since the last backup, applies them to a store of its own, and copies the new parts of that
 * store's files to a vault. So each link of the chain contains the writes up to a log entry,
 * together with the sessions of their clients, and a restored machine recognizes a repeated write.
 * If no log reaches back to the last backup, the archivist starts over with a replica's snapshot
 * and a full backup. A restore gives a single store; a new cluster can be started from it.
 *
 * <p><b>Promises.</b>
 *
 * <ul>
 *   <li>R1 With a hot standby no acknowledged write is lost.
 *   <li>R3 Exactly those acknowledged writes are lost that lie after the last entry that the new
 *       leader has. With a cold standby, no write is lost that was acknowledged before the last
 *       backup began.
 *   <li>The phases of an outage add up to the RTO that clients saw.
 *   <li>A write in the home region does not wait for a remote standby, which lags by the one-way
 *       delay of the WAN.
 * </ul>
 *
 * <p>The same drills detect two mistakes: a standby that is called hot but lacks acknowledged
 * writes, and an archivist that skips entries.
 *
 * <p><b>Declared, not measured:</b> the time a person needs to confirm that a leader is gone, the
 * time until a machine is ready, and the read rate of disks; see {@link Setting}.
 *
 * <p><b>Source.</b> NIST SP 800-34, "Contingency Planning Guide", 2010, compares cold, warm and hot
 * sites by RPO, RTO and cost. PostgreSQL calls a standby hot if it answers reads, which is another
 * matter. Neither of two nodes can tell a dead leader from a cut link, so
 * {@link dev.understudy.replication.Operator} asks a majority, and a hot standby needs a third node
 * to vote.
 *
 * <p><b>Left out.</b> The way back: after a takeover the new leader is alone, or one member short,
 * until others follow it. Fencing: the lost machines never come back. Money: machines, bytes and
 * messages are counted, but their prices differ.
 */
package dev.understudy.standby;
