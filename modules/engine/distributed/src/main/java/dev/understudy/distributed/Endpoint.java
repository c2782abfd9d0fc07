package dev.understudy.distributed;

import dev.understudy.cluster.RecordCodec;
import dev.understudy.launch.PrivateFiles;
import dev.understudy.storage.internal.JsonSeal;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;

/**
 * The process of a running member, and the port at which it accepts commands. Any user who can read
 * this file can send them.
 *
 * @param pid the process id
 * @param started when the process started, because the system reuses process ids
 * @param parent the id of the process that started it
 * @param port on the loopback address
 * @param token the token that every request must have
 * @param home the folder of the member, to tell it from a copy
 */
record Endpoint(long pid, String started, long parent, int port, String token, String home) {
  static final String NAME = "endpoint.json";
  private static final RecordCodec CODEC = new RecordCodec();
  private static final int STATE = 1; // in /proc/PID/stat, behind the name of the program
  private static final int THREADS = 18;
  private static final int START = 20;

  /** The endpoint of this process. */
  static Endpoint ofThisProcess(int port, String token) {
    ProcessHandle here = ProcessHandle.current();
    long parent = here.parent().map(ProcessHandle::pid).orElse(0L);
    return new Endpoint(here.pid(), startOf(here), parent, port, token, "");
  }

  /** On Linux the time since boot, because the date changes when somebody sets the clock. */
  private static String startOf(ProcessHandle process) {
    return stat(process.pid(), START)
        .or(() -> process.info().startInstant().map(Instant::toString))
        .orElse("");
  }

  /** True if Linux says that the process runs or sleeps, and so has neither stopped nor ended. */
  boolean isKnownToRun() {
    return stat(pid, STATE).filter("RSD"::contains).isPresent();
  }

  private static Optional<String> stat(long pid, int field) {
    try {
      String stat = Files.readString(Path.of("/proc", "" + pid, "stat"));
      return Optional.of(stat.substring(stat.lastIndexOf(')')).split(" ", -1)[field]);
    } catch (IOException noLinux) {
      return Optional.empty();
    }
  }

  /** True if none of its code runs any more, even if no parent has collected its exit code. */
  boolean hasEnded() {
    return process().isEmpty();
  }

  /** The process, unless it {@link #hasEnded}. */
  Optional<ProcessHandle> process() {
    return ProcessHandle.of(pid)
        .filter(ProcessHandle::isAlive)
        .filter(one -> startOf(one).equals(started) && !isZombie());
  }

  /** Linux shows the state of the first thread. Until the others end, they keep ports and locks. */
  private boolean isZombie() {
    return stat(pid, STATE).filter("ZX"::contains).isPresent()
        && stat(pid, THREADS).map(Integer::parseInt).orElse(0) <= 1;
  }

  /**
   * Writes it to the folder of the member. Only the owner can read the file, from its first byte
   * on.
   */
  void write(Path folder) {
    try {
      Endpoint placed = new Endpoint(pid, started, parent, port, token, realPath(folder));
      PrivateFiles.replaceSecret(
          folder.resolve(NAME), JsonSeal.sealed(CODEC.encode(placed)) + "\n");
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  /** Writes a damaged file again, or commands would take the member for stopped; false if it is not. */
  boolean mend(Path folder) {
    boolean isDamaged = readAny(folder).isEmpty() && Files.exists(folder.resolve(NAME));
    if (isDamaged) {
      write(folder);
    }
    return isDamaged;
  }

  /** Reads the endpoint from the folder of a member; empty if it has none, or only a copied one. */
  static Optional<Endpoint> read(Path folder) {
    return readAny(folder).filter(found -> found.home.equals(realPath(folder)));
  }

  /** The folder of the cluster from which this folder of a member was copied, if any. */
  static Optional<Path> originalOf(Path folder) {
    return readAny(folder)
        .map(found -> Path.of(found.home).getParent())
        .filter(original -> !original.equals(Path.of(realPath(folder)).getParent()));
  }

  private static String realPath(Path folder) {
    try {
      return folder.toRealPath().toString();
    } catch (IOException gone) {
      return folder.toAbsolutePath().toString();
    }
  }

  private static Optional<Endpoint> readAny(Path folder) {
    try {
      byte[] file = Files.readAllBytes(folder.resolve(NAME));
      return Optional.of(CODEC.decode(JsonSeal.opened(file).toBuffer(), Endpoint.class));
    } catch (IOException | IllegalArgumentException notThere) {
      return Optional.empty();
    }
  }
}
