package dev.understudy.sockets.internal.tcp;

import dev.understudy.sim.RandomStream;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The kernel of a node: its ports and sockets. It keeps working while the node is paused. */
public final class TcpHost {
  /** A port that accepts connections, at one address of the host or at all. */
  record Listener(InetSocketAddress address, Consumer<Socket> acceptor) {}

  private static final InetAddress LOOPBACK = Hosts.literal("127.0.0.1");
  private static final int FIRST_FREE_PORT = 32_768;
  private static final int FREE_PORTS = 28_000;

  final Hosts hosts;
  public final String name;
  public final InetAddress address;
  final Set<Socket> sockets = new LinkedHashSet<>();

  /** The senders that hold segments for a retransmission, even of sockets that are closed. */
  final Set<Sender> stalled = new LinkedHashSet<>();

  private final Map<Integer, Listener> listeners = new TreeMap<>(); // by port
  private RandomStream random; // null until it is needed
  private int portsGiven;
  private boolean down;

  TcpHost(Hosts hosts, String name, InetAddress address) {
    this.hosts = hosts;
    this.name = name;
    this.address = address;
  }

  /** Takes a port, or a free one for port 0. */
  Listener listen(InetSocketAddress wish, Consumer<Socket> acceptor) throws BindException {
    if (hosts.at(wish.getAddress(), this).orElse(null) != this) {
      throw new BindException("Cannot assign requested address");
    }
    int port = wish.getPort() == 0 ? freePort() : wish.getPort();
    Listener listener = new Listener(new InetSocketAddress(wish.getAddress(), port), acceptor);
    if (listeners.putIfAbsent(port, listener) != null) {
      throw new BindException("Address already in use");
    }
    return listener;
  }

  void unlisten(Listener listener) {
    listeners.remove(listener.address().getPort(), listener);
  }

  /** Who accepts at this address. A server on {@code localhost} is closed to other hosts. */
  Optional<Listener> listenerAt(InetSocketAddress target) {
    return Optional.ofNullable(listeners.get(target.getPort())).filter(listener -> {
      InetAddress bound = listener.address().getAddress();
      return bound.isAnyLocalAddress() || bound.equals(target.getAddress());
    });
  }

  /** Begins to connect. The socket reports the outcome to its owner. */
  Socket connect(InetSocketAddress remote) throws IOException {
    TcpHost other = hosts
        .at(remote.getAddress(), this)
        .orElseThrow(() -> new NoRouteToHostException(
            "no simulated node has this address: " + remote + ". " + Names.ADVICE));
    hosts.platform.onConnect(other.name);
    InetAddress wanted = remote.getAddress().isAnyLocalAddress() ? LOOPBACK : remote.getAddress();
    InetSocketAddress local =
        new InetSocketAddress(wanted.isLoopbackAddress() ? LOOPBACK : address, freePort());
    InetSocketAddress target =
        new InetSocketAddress(Hosts.literal(wanted.getHostAddress()), remote.getPort());
    return Socket.connect(new Socket(this, local, remote), new Socket(other, target, local));
  }

  /** The process has died and the kernel lives: peers are told, and new connections are refused. */
  public void closeAll() {
    listeners.clear();
    List.copyOf(sockets).forEach(socket -> socket.close("killed"));
  }

  /** The machine has died: it sends nothing, and after a restart it resets its old connections. */
  public void powerOff() {
    down = true;
    listeners.clear();
    List.copyOf(sockets).forEach(Socket::vanish);
    List.copyOf(stalled).forEach(Sender::discard);
  }

  public void powerOn() {
    down = false;
  }

  boolean isDown() {
    return down;
  }

  /** The numbers that the node's code draws. Those of one node do not shift those of another. */
  public RandomStream random() {
    if (random == null) {
      random = hosts.random("ambient " + name);
    }
    return random;
  }

  private int freePort() {
    int port;
    do {
      port = FIRST_FREE_PORT + portsGiven++ % FREE_PORTS;
    } while (listeners.containsKey(port));
    return port;
  }
}
