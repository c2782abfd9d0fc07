package dev.understudy.cluster.internal;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** What the placement of a process in a cluster file knows beyond the released interface. */
public interface ListedProcess {
  /** The name of this process. */
  String process();

  /** Empty if the cluster is not founded yet, or this process does not know which one it is. */
  String clusterId();

  /** The listed processes that are no members, such as a storage. */
  List<String> attached();

  /** The processes to which this one's messages are dropped. */
  List<String> cuts();

  /** The folder for the journal of a node that is attached here; empty in a client's process. */
  Optional<Path> folderOfAttached(String node);
}
