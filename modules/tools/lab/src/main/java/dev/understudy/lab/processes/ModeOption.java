package dev.understudy.lab.processes;

import dev.understudy.distributed.ClusterFile;
import dev.understudy.lab.cli.WrongInput;
import dev.understudy.replication.Mode;
import dev.understudy.service.ProcessProtocol;
import dev.understudy.service.internal.BlueprintProtocol;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/** What {@code --mode} means for a cluster of processes. */
final class ModeOption {
  static final String MODES = "async, semi-sync, quorum or sync";

  private ModeOption() {}

  static Optional<Mode> named(String word) {
    return Stream.of(Mode.values())
        .filter(mode -> ProcessProtocol.word(mode).equals(word))
        .findFirst();
  }

  /** The name in the cluster file that both flags ask for; empty if neither is given. */
  static Optional<String> protocol(Path data, Optional<String> protocol, Optional<String> mode) {
    Optional<String> stored = ClusterFile.last(data).map(ClusterFile::protocol);
    Optional<Mode> storedMode = stored.flatMap(ProcessProtocol::modeOf);
    boolean isAnyMode = protocol.equals(Optional.of(ProcessProtocol.REPLICATION.word()));
    if (mode.isEmpty()) {
      return isAnyMode && storedMode.isPresent() ? stored : protocol;
    }
    String asked = ProcessProtocol.replication(named(mode.get())
        .orElseThrow(
            () -> new WrongInput("replication has no mode '" + mode.get() + "': give " + MODES)));
    if (!isAnyMode && !protocol.orElse(asked).equals(asked)) {
      throw new WrongInput("--mode " + mode.get() + " is a mode of replication, not of "
          + protocol.get() + ": leave out one of them");
    }
    if (!stored.orElse(asked).equals(asked)) {
      throw new WrongInput("the cluster in " + data + " runs "
          + storedMode
              .map(it -> "in mode " + ProcessProtocol.word(it))
              .orElse(BlueprintProtocol.inWords(stored.get()))
          + ", which cannot be changed: leave out --mode " + mode.get()
          + ", or use another folder");
    }
    return Optional.of(asked);
  }
}
