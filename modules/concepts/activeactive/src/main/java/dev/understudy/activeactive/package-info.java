/**
 * Start here: {@link ActiveActiveNode}, {@link ActiveActiveMessage}, {@link ConflictStrategy},
 * {@link Version}, {@link VersionVector}, {@link HybridClock}.
 *
 * <p><b>Problem.</b> With one leader, a client that cannot reach it cannot write. If every node
 * accepts writes, two clients may change the same key at the same time, and wall clocks cannot tell
 * reliably which write came later.
 *
 * <p><b>Idea.</b> Every node accepts writes, even when it reaches no other node, and the nodes
 * exchange what they have accepted. A {@code ConflictStrategy} decides which versions of a key
 * remain: the one with the latest timestamp, all concurrent ones (siblings), or a merge of them.
 * {@link ShardNode} is the other design: each key belongs to one node, so nothing conflicts, but
 * the keys of a failed node are unavailable.
 *
 * <p><b>Promises.</b> C1, C5, C7 and C8 are each broken by a twin in the module {@code zoo}.
 *
 * <ul>
 *   <li>C1 a write has a later hybrid time than every write that its client or its node had seen;
 *   <li>C2 a time too far ahead of a node's wall clock is refused and counted;
 *   <li>C3 the hybrid times of a node increase, also over a restart and when its clock is set back,
 *       except that it withdraws times that are too far ahead;
 *   <li>C4 a version replaces another one if and only if its client had seen that one;
 *   <li>C5 the nodes end with the same versions, in whatever order these arrive, also after a wrong clock
 *       has been set right;
 *   <li>C6 the nodes count each write that was dropped for one that had not seen it;
 *   <li>C7 no write is dropped for one that its client had seen, unless wall clocks decide;
 *   <li>C8 siblings and merge lose no acknowledged write, unless a disk is lost.
 * </ul>
 *
 * <p><b>Limits.</b> {@link ActiveMap} gives a program these nodes for its own records, of at most a
 * million characters of JSON each. A node drops replaced versions from memory and disk, so both follow
 * its data. A node that is far behind gets the current versions in parts of about a million characters,
 * while its peers keep serving. Until it has the last part, it shows older values.
 *
 * <p><b>Source.</b> DeCandia et al., "Dynamo" (2007); Kulkarni et al., "Logical Physical Clocks"
 * (2014); Preguiça et al., "Dotted Version Vectors" (2010).
 *
 * <p><b>Left out.</b> Removal of the version that marks a deleted key. Replication of a shard: if a
 * {@code ShardNode} loses its disk, its keys are lost, and its log is never compacted.
 */
package dev.understudy.activeactive;
