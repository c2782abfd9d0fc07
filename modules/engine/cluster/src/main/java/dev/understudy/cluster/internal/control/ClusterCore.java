package dev.understudy.cluster.internal.control;

import dev.understudy.cluster.internal.world.ClusterWorld;

/**
 * The engine's side of one {@code Cluster} object: the parts that do its work, connected to each other
 * and to their world. It exists as long as that object, across all crashes of nodes.
 */
public final class ClusterCore {
  public final Events events;
  public final Members members;
  public final Faults faults;
  public final Inspector inspector;
  public final RoleListeners roles;
  public final LeaderListeners leaders;
  final PictureSource pictures;
  final ClusterWorld world;

  public ClusterCore(ClusterWorld world) {
    this.world = world;
    events = new Events(world);
    members = new Members(world, events.recorder);
    faults = new Faults(world, events.recorder, members);
    inspector = new Inspector(world, members);
    roles = new RoleListeners(world, events.recorder);
    leaders = new LeaderListeners(members, roles);
    events.onClose(leaders::close);
    pictures = new PictureSource(world, members, events.recorder);
    world.onDrop(members::onDropped);
  }
}
