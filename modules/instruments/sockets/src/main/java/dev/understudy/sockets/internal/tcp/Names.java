package dev.understudy.sockets.internal.tcp;

import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The DNS of a world, and the cache of each process. A lookup takes no time and never gets lost. */
public final class Names {
  static final String ADVICE = "See \"A service with a database\" in docs/TESTING.md";

  private record Entry(List<TcpHost> hosts, Duration timeToLive) {}

  private record Answer(Entry entry, long atNanos) {
    boolean isValid(long nowNanos) {
      return Duration.ofNanos(nowNanos - atNanos).compareTo(entry.timeToLive()) < 0;
    }
  }

  private final Hosts hosts;
  private final Map<String, Entry> records = new TreeMap<>(); // by name in lower case
  private final Map<String, Map<String, Answer>> caches = new TreeMap<>(); // by host, then name

  public Names(Hosts hosts) {
    this.hosts = hosts;
  }

  /** Replaces the record of a name, or removes it if there are no nodes. */
  public void point(String name, Duration timeToLive, List<String> nodes) {
    if (timeToLive.isNegative()) {
      throw new IllegalArgumentException("expected a time to live from 0 up but got " + timeToLive);
    }
    if (name.isBlank() || fixedAddress(name).isPresent()) {
      throw new IllegalArgumentException("'" + name + "' cannot move: give a name that is not that"
          + " of a node, localhost or an address, such as shop.example");
    }
    List<TcpHost> targets = nodes.stream()
        .map(
            node -> hosts.named(node).orElseThrow(() -> new IllegalArgumentException(noNode(node))))
        .toList();
    if (targets.isEmpty()) {
      records.remove(key(name));
    } else {
      records.put(key(name), new Entry(targets, timeToLive));
    }
  }

  /** The addresses of a name: from the asker's cache, until their time to live has passed. */
  public List<InetAddress> resolve(TcpHost asker, String name) throws UnknownHostException {
    Optional<byte[]> fixed = fixedAddress(name);
    if (fixed.isPresent()) {
      return List.of(Hosts.withName(name, fixed.get()));
    }
    Map<String, Answer> cache = caches.computeIfAbsent(asker.name, host -> new TreeMap<>());
    Answer answer = cache.get(key(name));
    if (answer == null || !answer.isValid(hosts.nowNanos())) {
      Entry entry = records.get(key(name));
      if (entry == null) {
        String words = noNode(name) + ", or point the name at one with world.dns. " + ADVICE;
        hosts.warnings.warn(words);
        throw new UnknownHostException(words);
      }
      answer = new Answer(entry, hosts.nowNanos());
      cache.put(key(name), answer);
    }
    return answer.entry().hosts().stream()
        .map(host -> Hosts.withName(name, host.address.getAddress()))
        .toList();
  }

  /** A new process begins with an empty cache. */
  public void forgetAnswers(TcpHost host) {
    caches.remove(host.name);
  }

  /** The address of a literal, of {@code localhost} or of a node. */
  private Optional<byte[]> fixedAddress(String name) {
    String literal = key(name).equals("localhost") ? "127.0.0.1" : name;
    return Optional.ofNullable(NetUtil.createByteArrayFromIpAddressString(literal))
        .or(() -> hosts.all().stream()
            .filter(host -> key(host.name).equals(key(name)))
            .map(host -> host.address.getAddress())
            .findFirst());
  }

  private static String key(String name) {
    return (name.endsWith(".") ? name.substring(0, name.length() - 1) : name)
        .toLowerCase(Locale.ROOT);
  }

  private static String noNode(String name) {
    return "this simulated world has no node '" + name + "': create it with world.node";
  }
}
