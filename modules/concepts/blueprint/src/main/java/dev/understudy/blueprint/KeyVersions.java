package dev.understudy.blueprint;

import dev.understudy.activeactive.ConflictStrategy;
import dev.understudy.activeactive.ConflictStrategy.Merge;
import dev.understudy.activeactive.Dot;
import dev.understudy.activeactive.HybridTime;
import dev.understudy.activeactive.Version;
import dev.understudy.activeactive.VersionVector;
import dev.understudy.blueprint.internal.SiblingText;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Versions of one key at an {@link ActiveReplica}, and what a client reads of them. */
record KeyVersions(ConflictStrategy conflicts, String key, List<Version> versions) {
  /** The user's rule for conflicts has thrown. */
  static final class RuleFailed extends IllegalStateException {
    private static final long serialVersionUID = 1;

    RuleFailed(String message, RuntimeException cause) {
      super(message, cause);
    }
  }

  /** Null if the key has no value. */
  String text() {
    return SiblingText.of(values());
  }

  List<String> values() {
    try {
      return conflicts.read(versions);
    } catch (RuntimeException thrown) {
      List<String> siblings = versions.stream().map(Version::value).toList();
      throw new RuleFailed(
          "your rule for conflicts threw " + thrown + " for the values " + siblings
              + " of the key '" + key
              + "': let a merge function return a value for any two, and never null",
          thrown);
    }
  }

  /** The values before any {@link Merge}, also those that are equal. */
  List<String> siblings() {
    return versions.stream().map(Version::value).filter(Objects::nonNull).toList();
  }

  /** What a client would read if this value were one more sibling. */
  List<String> valuesWith(String value) {
    Version added =
        new Version(key, value, new Dot("", 1), VersionVector.EMPTY, 0, HybridTime.ZERO);
    return with(Stream.concat(versions.stream(), Stream.of(added))).values();
  }

  /** These versions, and all that they have replaced. */
  VersionVector history() {
    return versions.stream()
        .map(version -> version.seen().with(version.dot()))
        .reduce(VersionVector.EMPTY, VersionVector::merge);
  }

  /** Those that a write replaces if it has seen these writes. */
  KeyVersions coveredBy(VersionVector seen) {
    return with(versions.stream().filter(version -> seen.contains(version.dot())));
  }

  /**
   * One sibling, and the member's own if it has one. It must be the earliest of its replica, because a
   * context that has a dot has all earlier ones, and would replace their versions too.
   */
  KeyVersions siblingToExtend(String replicaId) {
    Comparator<Version> ownFirst = Comparator.comparing(
        version -> !ActiveReplica.withoutAlias(version.dot().replica()).equals(replicaId));
    return with(versions.stream()
        .filter(sibling -> sibling.value() != null)
        .sorted(ownFirst.thenComparing(Version::dot))
        .limit(1));
  }

  private KeyVersions with(Stream<Version> others) {
    return new KeyVersions(conflicts, key, others.toList());
  }
}
