package dev.understudy.distributed;

import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * STONITH on one machine: kills the process of a {@link MemberProcess}. An order gives only a name.
 *
 * <p>A process is identified if the folder with that name belongs to this cluster and is locked, and if
 * the process has the number and the time of start that the member has recorded in this very folder.
 * No other process gets a signal.
 */
public final class ProcessOutlet {
  private final Path data;
  private final Consumer<String> onKilled;
  private final Consumer<String> log;
  private final Map<String, Endpoint> dying = new TreeMap<>(); // by member
  private final Map<String, String> lastRemarks = new TreeMap<>(); // likewise

  /**
   * Creates the outlet for the members of the cluster in this folder.
   *
   * @param onKilled gets each member whose process it has ended, for example to start it again. It must
   *     not block
   * @param log gets a line for each step
   */
  public ProcessOutlet(Path data, Consumer<String> onKilled, Consumer<String> log) {
    this.data = data;
    this.onKilled = onKilled;
    this.log = log;
  }

  /** Kills the member without waiting. True once it is known to be off: until then, call again. */
  public synchronized boolean switchOff(String member) {
    try {
      return dying.containsKey(member) ? hasDied(member) : killIfIdentified(member);
    } catch (IllegalArgumentException | UncheckedIOException unknown) {
      remark(member, "cannot switch " + member + " off: " + unknown.getMessage());
      return false;
    }
  }

  /** Only the killed process counts. One that somebody has started since then resumes no old epoch. */
  private boolean hasDied(String member) {
    if (!dying.get(member).hasEnded()) {
      return false;
    }
    dying.remove(member);
    remark(member, "confirms that " + member + " is off");
    onKilled.accept(member);
    return true;
  }

  private boolean killIfIdentified(String member) {
    Path folder = folderOf(member);
    if (!isLocked(folder)) {
      remark(member, "confirms that " + member + " is off already");
      return true;
    }
    Endpoint recorded = Endpoint.read(folder)
        .filter(it -> !it.started().isEmpty() && !it.hasEnded())
        .filter(it -> it.pid() != ProcessHandle.current().pid())
        .orElseThrow(() -> new IllegalArgumentException(
            "its folder is in use, but by no process that it has recorded. It may be starting"));
    remark(member, "kills " + member + ", process " + recorded.pid());
    recorded.process().ifPresent(ProcessHandle::destroyForcibly);
    dying.put(member, recorded);
    return false;
  }

  private Path folderOf(String member) {
    ClusterFile list = ClusterFile.read(data);
    if (!list.members().containsKey(member) || list.attached().contains(member)) {
      throw new IllegalArgumentException("it is no member of this cluster");
    }
    if (!list.isLocal()) {
      throw new IllegalArgumentException("the cluster spans machines. Use a lease or epochs there");
    }
    Path folder = data.resolve(member);
    boolean isOurs = IdentityFile.readIfSound(folder)
        .filter(it -> it.member().equals(member)
            && it.cluster().id().equals(list.identity().id()))
        .isPresent();
    if (!isOurs) {
      throw new IllegalArgumentException(
          folder + " is lost, or is not its folder in this cluster, so"
              + " it may run elsewhere. Put the right folder back, or start a new cluster in another"
              + " folder");
    }
    return folder;
  }

  private static boolean isLocked(Path folder) {
    try {
      MemberFolder.take(folder).close();
      return false;
    } catch (IllegalArgumentException inUse) {
      return true;
    }
  }

  private void remark(String member, String text) {
    if (!text.equals(lastRemarks.put(member, text))) {
      log.accept(text);
    }
  }
}
