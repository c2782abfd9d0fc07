package dev.understudy.quorum;

import dev.understudy.quorum.Change.Copy;
import java.util.List;
import java.util.SortedMap;

/** The messages between nodes. */
public sealed interface QuorumMessage {
  /** From a coordinator: which version does this key have, and does this write have one already? */
  record Survey(String client, long sequence, String key, Ballot ballot) implements QuorumMessage {}

  /**
   * The answer.
   *
   * @param promised the latest attempt at this write that the node knows; if it is later than the
   *     one that asked, the other values have no meaning
   * @param newest the highest version of the key
   * @param accepted the attempt that gave this write a version here; {@link Ballot#NONE} if none
   *     did
   * @param given that version
   */
  record Standing(Ballot promised, Version newest, Ballot accepted, Version given)
      implements QuorumMessage {}

  /** From a coordinator: this write should get this version. */
  record Proposal(String client, long sequence, Ballot ballot, Version version)
      implements QuorumMessage {}

  /** The answer: the node agrees, unless it has promised a later attempt. */
  record Consent(Ballot promised) implements QuorumMessage {}

  /** Store this copy, for yourself or as a hint for this owner. */
  record Store(Copy copy, String owner) implements QuorumMessage {}

  /** The answer: my disk has this version or a newer one. */
  record Stored(String key, Version version) implements QuorumMessage {}

  /** From a coordinator: what is your copy of this key? */
  record Read(String key) implements QuorumMessage {}

  /** The answer. */
  record Found(Copy copy) implements QuorumMessage {}

  /** The hashes of my branches below this path, for the keys that we share. */
  record Branches(String path, SortedMap<String, Long> hashes) implements QuorumMessage {}

  /**
   * All my copies in these leaves.
   *
   * @param paths the leaves
   * @param copies the copies in them
   * @param isFirst true if I have not seen your copies in these leaves yet
   */
  record Leaves(List<String> paths, List<Copy> copies, boolean isFirst) implements QuorumMessage {
    public Leaves {
      paths = List.copyOf(paths);
      copies = List.copyOf(copies);
    }
  }
}
