package dev.understudy.cluster.internal.world;

import dev.understudy.cluster.fault.Fault;
import dev.understudy.cluster.internal.CallingVerticle;
import dev.understudy.cluster.internal.journal.Journal;
import dev.understudy.cluster.internal.journal.MemoryJournal;
import dev.understudy.cluster.internal.journal.RecentEntries;
import dev.understudy.sim.internal.Callbacks;
import io.vertx.core.Context;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Real time, with all nodes in this process, on a Vertx that the world owns. Each node has its own
 * event loop as long as there are no more than {@link #LOOPS}. Journals are in memory, where a crash
 * loses what was not flushed, or in a folder of the machine, where a crash loses nothing but the turn
 * in progress.
 */
public final class LocalWorld extends RealTimeWorld {
  private static final int LOOPS = 16; // a loop costs nothing until it is used

  private final Optional<Path> folder; // of the nodes' folders; empty if journals are in memory
  private final RecentEntries recentEntries = new RecentEntries();
  private final LocalDelivery delivery;

  /** Creates a world with journals in memory. */
  public LocalWorld() {
    this(Optional.empty());
  }

  /** Creates a world in which each node has its journal in a subfolder with its name. */
  public LocalWorld(Path folder) {
    this(Optional.of(folder));
  }

  private LocalWorld(Optional<Path> folder) {
    super(LocalVertx.create(LOOPS), new LocalFailures(/* isInOneProcess= */ true));
    this.folder = folder;
    delivery = new LocalDelivery(links, lifecycle.running, this::vertxOf);
    vertx.exceptionHandler(failures::uncaught);
  }

  @Override
  Vertx vertxOf(String node) {
    return vertx;
  }

  @Override
  LocalDelivery delivery() {
    return delivery;
  }

  @Override
  public Journal newJournal(String node, boolean isClient) {
    return folder
        .<Journal>map(
            all -> journals.in(LocalFolders.ofNode(all, node), node).sharing(recentEntries))
        .orElseGet(MemoryJournal::new);
  }

  @Override
  public void check(Fault fault) {
    LocalFaults.check(fault, folder.isPresent());
  }

  /** A caller on an event loop of another Vertx is called back there. */
  @Override
  public <T> Promise<T> promiseForCaller(Callbacks callbacks) {
    Context caller = Context.isOnEventLoopThread() ? Vertx.currentContext() : null;
    boolean isApplication = caller != null && !caller.owner().equals(vertx);
    return isApplication ? CallingVerticle.promise(callbacks) : callbacks.promise();
  }

  @Override
  public <T> T callBack(Supplier<T> completion) {
    return failures.callbacks.run(completion);
  }

  @Override
  String adviceWhenClosed() {
    return "create a new one";
  }

  @Override
  void closeResources() {
    journals.close();
    delivery.close();
  }
}
