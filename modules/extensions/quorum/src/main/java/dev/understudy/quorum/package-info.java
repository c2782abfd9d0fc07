/**
 * Start here: {@link dev.understudy.quorum.lesson.QuorumNode}. The rest of this package removes its
 * restrictions: {@link Keeper} is a node for clients that may ask any node, with repair, sloppy
 * quorums, log compaction and keys that are spread over many nodes.
 *
 * <p><b>Problem.</b> While a leader is down nobody can write, and if it is far away everybody
 * waits. But without a leader nothing orders the writes, nobody knows which node has missed one,
 * and a retry at another node may look like a second write.
 *
 * <p><b>Idea.</b> A key has n copies, on the first nodes that a {@link Ring} names. The
 * {@link Keeper} that a client asks coordinates its request. For a write, it asks r owners for the
 * latest version, gives the write a higher {@link Version}, and has w owners store it. A read takes
 * the newest of r copies. If r + w &gt; n, each read meets each write in at least one node;
 * {@link Rules} names what each setting promises.
 *
 * <p><b>Promises.</b> K1 to K5 are each broken by a twin in the module {@code zoo}.
 *
 * <ul>
 *   <li>Q1 Any r owners of a key overlap with any w of them if and only if r + w &gt; n.
 *   <li>K1 (and R2) An acknowledged write is on the disks of w owners. With strict quorums, r + w
 *       &gt; n and repair FIRST, reads and writes are linearizable. Two writes need not share an
 *       owner (2w &gt; n), because each asks r owners first.
 *   <li>K2 With strict quorums and r + w &gt; n a write has one version, wherever and however often
 *       its client retries. Otherwise an old value could return after a newer one.
 *   <li>K3 A node that stores a copy in place of a silent owner (a hint) keeps it until that owner
 *       has it.
 *   <li>K4 A deleted value does not return, if every owner learns of the delete while tombstones
 *       exist.
 *   <li>K5 When nodes that compare their copies can reach each other again, all owners of a key
 *       converge to the same copy.
 * </ul>
 *
 * <p><b>Not promised</b>, and each shown by a scenario: with r + w &lt;= n a read may miss an
 * acknowledged write, and so it may with a sloppy quorum, whatever the sum. With repair NONE or
 * LATER one read may see an unacknowledged write and the next one may not. {@link dev.understudy.quorum.scenario.Staleness} counts
 * such reads.
 *
 * <p>A write takes three rounds. Two would be enough for a single coordinator. But a client without
 * an answer asks another node, and two coordinators that do not know of each other must not give
 * one write two versions. They need consensus on the version number, so the second round is Paxos.
 * Only decided versions are stored, so no reader ever sees another one.
 *
 * <p><b>Source.</b> Gifford, "Weighted Voting for Replicated Data", 1979; Attiya, Bar-Noy and
 * Dolev, "Sharing Memory Robustly in Message-Passing Systems", 1995 (ask for a version first, and
 * write back before answering); DeCandia and others, "Dynamo: Amazon's Highly Available Key-value
 * Store", 2007, §4 (ring, sloppy quorum, hints, Merkle trees); Lamport, "Paxos Made Simple", 2001,
 * and Howard and others, "Flexible Paxos", 2016 (only quorums of different phases need to meet).
 *
 * <p><b>Left out.</b> Membership changes, so keys never move; several values of a key that readers
 * merge (module activeactive); writes that depend on the previous value; sessions that expire. A
 * Merkle tree has 4096 leaves and a message carries the copies of at most 16 of them, so its
 * messages are small only if there are not many more keys than leaves.
 */
package dev.understudy.quorum;
