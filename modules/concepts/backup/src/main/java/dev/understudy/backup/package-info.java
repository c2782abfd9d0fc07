/**
 * Start here: {@link Manifest}, {@link BackupWriter}, {@link Restore}, {@link CheckedChain}. The
 * notebook calls the writer through {@link Backups}, and a program with records of its own through
 * {@link DurableMap} and {@link BackupVault}.
 *
 * <p><b>Problem.</b> Replicas copy mistakes at once, and a disk, a fire or a person can destroy all
 * copies in one place. A backup elsewhere helps only if it shows a single moment, if every file
 * that it needs still exists on the day of the disaster, and if somebody has tried to restore it.
 *
 * <p><b>Idea.</b> A full backup is the newest snapshot and the log after it. An incremental backup
 * is the log since the previous backup. Both copy bytes that never change again, so the store
 * continues to work, and a backup is always a prefix of its commits. Each link of the chain names
 * its parent by hash, and its manifest is written last. So a restore can check the whole chain
 * before it writes its first byte, and it can stop at any commit or time.
 *
 * <p><b>How it works.</b> A {@link dev.understudy.storage.Hold} keeps the store from deleting the
 * files that are being copied. The writer copies only their durable part. If a segment of the
 * journal has grown since the last backup, it copies only the new bytes, and a restore joins the
 * pieces again. A {@link Chain} has the links that lead to a commit or a time, and {@code
 * CheckedChain} reads all their bytes. The restored files become a store in one
 * step, when the file with the system's id gets its final name; a folder is first restored under a
 * hidden name next to its target. A {@link Job} sets the speed of a backup or a restore, reports
 * its progress, and can cancel it.
 *
 * <p><b>Promises.</b>
 *
 * <ul>
 *   <li>B1 Restoring the backup of a state to an empty place gives that state, by its hash.
 *   <li>B2 A missing, reordered, foreign or altered link is refused by name, before any write.
 *   <li>B3 A restore to a time contains exactly the commits up to that time, of the history that
 *       ran then. Otherwise it is refused with the ranges that the backups reach, and the nearest
 *       points; or because the times of commits and backups show that a clock was wrong.
 *   <li>B4 A backup that is taken under load is a prefix of the commits, in their order.
 *   <li>B5 Retention never deletes what a remaining backup needs, wherever it is interrupted.
 *       It deletes nothing unless all that remains passes its checksums.
 *   <li>B6 Only a restore that was executed makes a backup a verified one.
 *   <li>B7 A restore writes only inside its target, and only if that is empty.
 *   <li>B9 A target takes the backups of one living store: a restored copy is refused until it takes
 *       the target over, and its original after that.
 * </ul>
 *
 * <p>{@link BackupRules} has the rules behind them, one per method.
 *
 * <p><b>Forks.</b> A store that is restored to an earlier point and written to begins another
 * history, which PostgreSQL calls a timeline. {@code Reach} finds out which one ran at a time. An
 * index that several histories have means that of the newest intact link with such a commit.
 *
 * <p><b>Times.</b> If the times of commits go backwards, or disagree with the backups' dates by more
 * than a second, a clock was wrong. {@link Restore#toTime} then refuses the times that the wrong period
 * may have touched: name the write with {@link Restore#toIndex}. If a store has no new commits, only a
 * full backup lets a restore reach a later time.
 *
 * <p><b>Limits of a map.</b> Its folder holds two snapshots and the log that it keeps. That log can
 * exceed its stated size by up to two snapshots or an eighth, and removed values stay in it. Opening a
 * map, {@link DurableMap#entries} and a verification read all entries in one task of the event loop. An
 * entry has at most {@link DurableMap#MAX_ENTRY_CHARS} characters. Writes that left the log before a
 * backup had them leave a hole in the times that can be restored.
 *
 * <p><b>Without a map.</b> Snapshots delete the log of a {@link dev.understudy.storage.DurableStore},
 * and {@link Backups} never prevents that. Call {@code store.backedUpTo(link.manifest().to().lsn())}
 * after each full or incremental backup, and the store keeps its log until the next such call. A full
 * backup begins at the newest snapshot, so make an incremental one just before it to leave no hole.
 *
 * <p><b>Extensions.</b> {@link Verification} restores a backup to prove it. {@link Retention}
 * deletes old backups, and {@link Backups#copyTo} copies them to another region. {@link TableDump}
 * protects single tables.
 *
 * <p><b>Source.</b> Bernstein, Hadzilacos and Goodman, "Concurrency Control and Recovery in
 * Database Systems", 1987, §6.8, for archives and their log; the manual of PostgreSQL, "Continuous
 * Archiving and Point-in-Time Recovery" and {@code pg_combinebackup}, for what goes wrong with
 * chains; GitLab's postmortem of 31 January 2017 for B6.
 *
 * <p><b>Left out.</b> Encryption, compression and signatures: hashes detect damage, not forgery. If
 * the newest links of a chain disappear together with their manifests, the chain looks like a
 * shorter one, and only a copy in another region can tell. A restore to the current millisecond may
 * miss commits of that very millisecond that no backup has seen yet. Commits that no backup ever
 * saw leave no trace if their store is replaced by a restore of its last backup. A wrong
 * clock goes unnoticed if no other time in the target contradicts it.
 */
package dev.understudy.backup;
