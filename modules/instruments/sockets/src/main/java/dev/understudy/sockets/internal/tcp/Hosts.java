package dev.understudy.sockets.internal.tcp;

import dev.understudy.sim.Network;
import dev.understudy.sim.RandomStream;
import dev.understudy.sim.SimulatedNode;
import dev.understudy.sim.SocketLayer.Platform;
import dev.understudy.sockets.internal.traffic.HttpLog;
import dev.understudy.sockets.internal.traffic.Warnings;
import io.netty.channel.ChannelId;
import io.netty.channel.EventLoop;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The hosts of a world, their addresses, and the wire between them. */
public final class Hosts {
  private static final double SPLIT_PROBABILITY = 0.25;
  private static final int MAX_SEGMENT_BYTES = 16 * 1024;

  final Warnings warnings;
  final HttpLog log;
  final Platform platform;
  private final RandomStream fragments;
  private final Map<String, TcpHost> ofNodes = new LinkedHashMap<>();

  /** The host of the servers and clients that the test creates outside all nodes. */
  private final TcpHost outside = new TcpHost(this, "outside", literal("10.255.255.254"));

  private int channels;

  public Hosts(Platform platform, HttpLog log, Warnings warnings) {
    this.platform = platform;
    this.log = log;
    this.warnings = warnings;
    fragments = platform.world().random("fragments");
  }

  /** The hosts of all nodes. The first node has the address 10.0.0.1, the second 10.0.0.2. */
  Collection<TcpHost> all() {
    List<SimulatedNode> nodes = platform.world().nodes();
    for (int number = ofNodes.size() + 1; number <= nodes.size(); number++) {
      SimulatedNode node = nodes.get(number - 1);
      TcpHost host =
          new TcpHost(this, node.name(), literal("10.0." + number / 256 + "." + number % 256));
      if (platform.isLost(node)) {
        host.powerOff();
      }
      ofNodes.put(node.name(), host);
    }
    return ofNodes.values();
  }

  /** The host of a node. It survives the node's crashes. */
  public Optional<TcpHost> named(String node) {
    return Optional.ofNullable(ofNodes.get(node))
        .or(() -> all().stream().filter(host -> host.name.equals(node)).findFirst());
  }

  /** The host on which this loop runs. */
  public TcpHost of(EventLoop loop) {
    return named(platform.nameOf(loop)).orElse(outside);
  }

  /** The host that has this address, as seen from another one. */
  Optional<TcpHost> at(InetAddress address, TcpHost from) {
    if (address.isLoopbackAddress() || address.isAnyLocalAddress()) {
      return Optional.of(from);
    }
    return address.equals(outside.address)
        ? Optional.of(outside)
        : all().stream().filter(host -> host.address.equals(address)).findFirst();
  }

  Network.Fate fate(TcpHost from, TcpHost to, Segment segment) {
    return platform.world().network().fate(from.name, to.name, segment);
  }

  /** True if nothing gets from one host to another. */
  boolean isCut(TcpHost from, TcpHost to) {
    return from != to && platform.world().network().isCut(from.name, to.name);
  }

  /** Runs an action of a kernel after a delay. The result cancels it. */
  Runnable later(long delayNanos, Runnable action) {
    return platform.later(delayNanos, action);
  }

  long nowNanos() {
    return platform.world().nowNanos();
  }

  RandomStream random(String name) {
    return platform.world().random(name);
  }

  /** How many of the waiting bytes travel in the next segment. */
  int nextSegment(int waitingBytes, boolean maySplit) {
    int most = Math.min(waitingBytes, MAX_SEGMENT_BYTES);
    return maySplit && fragments.chance(SPLIT_PROBABILITY) ? 1 + fragments.nextInt(most) : most;
  }

  /** Netty's own ids are random, and Vert.x closes channels in the order of their ids' hashes. */
  ChannelId nextChannelId() {
    return new SerialId(++channels);
  }

  /** An address that is its own name, because the JDK would ask the real DNS for a missing one. */
  static InetAddress literal(String address) {
    return withName(address, NetUtil.createByteArrayFromIpAddressString(address));
  }

  public static InetAddress withName(String name, byte[] address) {
    try {
      return InetAddress.getByAddress(name, address);
    } catch (UnknownHostException malformed) {
      throw new IllegalArgumentException(name + " has no IP address", malformed);
    }
  }

  private record SerialId(int number) implements ChannelId {
    @Override
    public String asShortText() {
      return Integer.toString(number);
    }

    @Override
    public String asLongText() {
      return asShortText();
    }

    @Override
    public int compareTo(ChannelId other) {
      return Integer.compare(number, ((SerialId) other).number);
    }
  }
}
