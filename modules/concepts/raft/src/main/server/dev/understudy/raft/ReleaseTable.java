package dev.understudy.raft;

import dev.understudy.cluster.ValueCodec;
import dev.understudy.raft.Releases.Forms;
import dev.understudy.raft.Releases.History;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What a cluster knows of the releases of its application. It is replicated in the log, so that all
 * members read old data alike, whichever releases they have run themselves.
 *
 * @param members what each has said that it runs
 * @param known the releases that any voter has run, in the order in which they first came
 * @param settled the positions of those that all voters have run, in the order in which they did
 * @param numbers the number of each member's release, if it has one
 * @param number the last number that all voters have had, or 0
 */
record ReleaseTable(
    SortedMap<String, History> members,
    List<Forms> known,
    List<Integer> settled,
    SortedMap<String, Integer> numbers,
    int number) {
  /** Left out, so that an application without numbers stores what it did with 1.1.0 of this library. */
  private static final String NO_NUMBERS = ",\"numbers\":{},\"number\":0}";

  private static final ValueCodec<ReleaseTable> CODEC = ValueCodec.of(ReleaseTable.class);

  static ReleaseTable decode(String text) {
    ReleaseTable table = CODEC.decode(
        text.contains("\"numbers\":") ? text : text.substring(0, text.length() - 1) + NO_NUMBERS);
    return table.known.isEmpty() ? of(table.members, table.members.values()) : table;
  }

  String encode() {
    return CODEC.encode(this).replace(NO_NUMBERS, "}");
  }

  /** Release 1.0.0 of this library kept a history for each member. The longest knows the most. */
  static ReleaseTable of(SortedMap<String, History> members, Collection<History> histories) {
    List<List<Forms>> all = histories.stream()
        .map(History::releases)
        .sorted(Comparator.comparingInt(releases -> -releases.size()))
        .toList();
    return new ReleaseTable(
        members,
        all.stream().flatMap(List::stream).distinct().toList(),
        IntStream.range(0, all.isEmpty() ? 0 : all.getFirst().size()).boxed().toList(),
        new TreeMap<>(),
        0);
  }

  List<Forms> line() {
    return settled.stream().map(known::get).toList();
  }

  /** The last release that all voters have run. */
  Optional<Forms> last() {
    return settled.isEmpty() ? Optional.empty() : Optional.of(known.get(settled.getLast()));
  }

  /** True if this member has said that it runs this release. */
  boolean runs(String member, Forms forms, int release) {
    return members.containsKey(member)
        && members.get(member).last().equals(forms)
        && numbers.getOrDefault(member, 0) == release;
  }

  /** The table when these members say this. */
  ReleaseTable with(
      SortedMap<String, History> said,
      SortedMap<String, Integer> saidNumbers,
      List<String> voters) {
    List<Forms> running =
        voters.stream().map(voter -> said.get(voter).last()).distinct().toList();
    List<Forms> all = Stream.concat(known.stream(), running.stream()).distinct().toList();
    List<Integer> line = new ArrayList<>(settled);
    if (running.size() == 1 && !last().equals(Optional.of(running.getFirst()))) {
      line.add(all.indexOf(running.getFirst()));
    }
    List<Integer> numbered = voters.stream()
        .map(voter -> saidNumbers.getOrDefault(voter, 0))
        .distinct()
        .toList();
    boolean isSettled = running.size() == 1 && numbered.size() == 1;
    return new ReleaseTable(said, all, line, saidNumbers, isSettled ? numbered.getFirst() : number);
  }

  /** For a new cluster, which has the data of this one. */
  ReleaseTable withoutMembers() {
    return new ReleaseTable(new TreeMap<>(), known, settled, new TreeMap<>(), number);
  }
}
