package dev.understudy.cluster.internal.world;

import dev.understudy.cluster.ClientMessage;
import dev.understudy.cluster.Placement;
import dev.understudy.cluster.fault.Fault;
import dev.understudy.cluster.internal.journal.AttachedJournal;
import dev.understudy.cluster.internal.journal.Journal;
import dev.understudy.cluster.internal.journal.MemoryJournal;
import dev.understudy.cluster.internal.journal.NoDiskJournal;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/**
 * This process's part of a cluster in real time. A {@link Placement} knows the other processes, and
 * has the data folders. Network faults apply to what the nodes of this process send; messages from
 * elsewhere have passed the faults of the sender's process.
 */
public sealed class DistributedWorld extends RealTimeWorld permits EmbeddedWorld {
  private final Placement placement;
  private final DistributedDelivery delivery;
  private final SecureRandom sessionIds = new SecureRandom();

  /** Creates a world whose own timers run on this Vertx, and which closes it at its end. */
  public DistributedWorld(Placement placement, Vertx vertx) {
    super(vertx, new LocalFailures(/* isInOneProcess= */ false));
    this.placement = placement;
    delivery = new DistributedDelivery(links, lifecycle.running, placement);
    placement.onArrival(delivery::fromElsewhere);
  }

  @Override
  Vertx vertxOf(String node) {
    return placement.vertx(node);
  }

  @Override
  LocalDelivery delivery() {
    return delivery;
  }

  @Override
  public Optional<Placement> placement() {
    return Optional.of(placement);
  }

  @Override
  public List<String> members() {
    return placement.members();
  }

  @Override
  public int incarnation(String node, int started) {
    return placement.nextIncarnation(node);
  }

  /**
   * Ids start at a random number, so that a late answer to an earlier incarnation of a node is not
   * taken for an answer to the current one.
   */
  @Override
  public long firstMessageId() {
    return randomOf("message ids").nextLong(1L << 30) << 32;
  }

  @Override
  public String newSession(String node) {
    return node + SESSION + HexFormat.of().toHexDigits(sessionIds.nextLong());
  }

  @Override
  public String newName(long number) {
    return placement.qualified(super.newName(number));
  }

  @Override
  public void expect(String node, Class<?> type, boolean isForMembersOnly) {
    placement.expect(node, type, isForMembersOnly);
  }

  @Override
  public Optional<String> objection(ClientMessage.Request request) {
    return placement.objection(request);
  }

  @Override
  public List<String> troubles() {
    return placement.troubles();
  }

  @Override
  public Journal newJournal(String node, boolean isClient) {
    Optional<Path> ofMember = placement.folder(node);
    if (ofMember.isPresent()) {
      return journals.in(ofMember.get(), node);
    }
    if (isClient) {
      return new MemoryJournal();
    }
    return placement
        .folderOfAttached(node)
        .<Journal>map(folder -> new AttachedJournal(journals.in(folder, node)))
        .orElseGet(() -> new NoDiskJournal(node));
  }

  @Override
  public void check(Fault fault) {
    LocalFaults.check(fault, /* hasFolder= */ false);
  }

  @Override
  String adviceWhenClosed() {
    return "join again";
  }

  @Override
  void closeResources() {
    journals.close();
    placement.close();
    delivery.close();
  }
}
