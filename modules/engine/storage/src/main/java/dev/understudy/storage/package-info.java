/**
 * Start here: {@link WriteAheadLog}, then {@link ExactlyOnceStore}. {@link DurableStore} combines
 * them with snapshots. All of them run on a {@link Disk}, which is real or simulated.
 *
 * <p><b>Problem.</b> A node loses its memory when it crashes. What it wrote may be only in a cache,
 * half written or corrupted. Nevertheless everything that it acknowledged must be there after the
 * restart, complete and in order, and the restart must be fast even after years of writes.
 *
 * <p><b>Idea.</b> Every change is appended to a journal, and acknowledged only when a sync that
 * covers it has succeeded. The state is the result of applying the journal to a deterministic state
 * machine.
 *
 * <ul>
 *   <li>Each record says up to which record the journal was durable when it was written. So
 *       recovery can distinguish a torn tail, which was promised to nobody and is cut, from damage
 *       to acknowledged records, in which case it refuses to open.
 *   <li>Clients number their commands, and the numbers are part of the state. So a command that is
 *       retried after a crash is answered, but not applied again.
 *   <li>Snapshots of the state are written while commands continue. The store opens from the newest
 *       intact snapshot, and the journal before the older of the two newest ones is deleted.
 *   <li>A node without a state machine here, such as a replica with its log, uses {@link
 *       SnapshotJournal} and decides itself which records replace the front of the journal.
 * </ul>
 *
 * <p><b>Invariants.</b>
 *
 * <ul>
 *   <li>W1 Recovery returns a prefix of what was appended, with everything that was flushed.
 *   <li>W2 Damage up to the highest readable durable mark is refused. Damage after it is cut and
 *       reported. Damage to records that a snapshot covers is only reported.
 *   <li>W3 Log sequence numbers (LSNs) have no gaps, and every record contains the checksum of the
 *       previous one. The first record after a snapshot contains the checksum that the snapshot
 *       stores.
 *   <li>W4 A flush succeeds only after the sync of every file that it covers and, for a new
 *       segment, of the directory.
 *   <li>W5 After a failed flush, no append and no flush succeeds until the journal is opened again.
 *       Recovery writes the records after the last mark again, because the page cache may show
 *       bytes that the failed sync did not write.
 *   <li>W6 Recovering twice gives the same result as recovering once, even if a crash interrupts
 *       the first recovery.
 *   <li>W7 A state machine applies only commands that are durable in the journal, so everything
 *       that was ever visible is there after a crash.
 *   <li>S1 A snapshot at record n and the journal from n + 1 give the same state as the journal
 *       from 1, compared by fingerprint.
 *   <li>S2 The journal is deleted only up to what durable snapshots contain that were read back and
 *       found intact.
 *   <li>S3 A damaged or incomplete snapshot is never used; the previous one or the journal is.
 *   <li>S4 The last record that a snapshot covers is durable.
 * </ul>
 *
 * <p><b>Testing.</b> A {@link SimulatedDisk} loses unsynced changes in a crash, by default the newest
 * ones of each file and of the directory. After {@code disk.reorderUnsynced(512)} it loses any of
 * them: an append can survive after a hole, and a delete without the rename before it.
 *
 * <p><b>Source.</b> Mohan et al., "ARIES", 1992, for the journal; Pillai et al., "All File Systems
 * Are Not Created Equal", 2014, for what a crash leaves; Rebello et al., "Can Applications Recover
 * from fsync Failures?", 2020, for W5; Alagappan et al., "Protocol-Aware Recovery for
 * Consensus-Based Storage", 2018, for distinguishing a torn tail from a corrupt middle; Ongaro,
 * "Consensus: Bridging Theory and Practice", 2014, §6.3, for sessions and §5 for snapshots.
 *
 * <p><b>Left out.</b>
 *
 * <ul>
 *   <li>A journal that was cut exactly after an intact record, together with all later marks, looks
 *       like a shorter journal. Only a replica can tell the difference. The same holds if the last
 *       flushed record is corrupted later, since no later record confirms it.
 *   <li>The state has to fit into memory, and sessions never expire.
 *   <li>Snapshots are complete, never incremental, and are taken only on request.
 *   <li>If backups stop, the journal after the last one is kept indefinitely.
 * </ul>
 */
package dev.understudy.storage;
