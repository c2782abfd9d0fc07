package dev.understudy.distributed;

import dev.understudy.cluster.RecordCodec;
import dev.understudy.distributed.ClusterIdentity.Seat;
import dev.understudy.distributed.internal.ProtocolName;
import dev.understudy.launch.PrivateFiles;
import dev.understudy.launch.TemporaryFiles;
import dev.understudy.storage.internal.JsonSeal;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;

/**
 * The list of the processes of a cluster. Every process has the same list, and a process that
 * is not in it cannot join.
 *
 * @param protocol the name of the protocol that the members run
 * @param timeout how long a process may be silent. After that the others close its connections, and
 *     if it was the leader, a protocol with elections elects another one
 * @param members the addresses of the members, such as {@code 127.0.0.1:7001}, by name
 * @param clients the addresses for clients, by name; each can be used by one client process at a
 *     time
 * @param identity what the list knows of the cluster; nothing before that is founded
 */
public record ClusterFile(
    String protocol,
    Duration timeout,
    SortedMap<String, String> members,
    SortedMap<String, String> clients,
    ClusterIdentity identity) {
  static final String NAME = "cluster.json";
  private static final String ENDED = "ended.json";
  private static final String LOOPBACK = "127.0.0.1";
  private static final int LOWEST_PORT = 10_000;
  private static final int HIGHEST_PORT = 31_000;
  private static final int TO_HTTP_PORT = 1000; // from the port of a member
  private static final RecordCodec CODEC = new RecordCodec();
  private static final Duration SHORTEST = Duration.ofMillis(50);
  private static final Duration LONGEST = Duration.ofMinutes(10);
  private static final Duration BEFORE_KILLING = Duration.ofSeconds(3);

  private static final String WORD = "[a-z][a-z0-9-]{0,62}";

  /** Refuses invalid addresses, and names that cannot be the name of a folder. */
  public ClusterFile {
    members = Collections.unmodifiableSortedMap(new TreeMap<>(members));
    clients = Collections.unmodifiableSortedMap(new TreeMap<>(clients));
    if (timeout.compareTo(SHORTEST) < 0 || timeout.compareTo(LONGEST) > 0) {
      throw new IllegalArgumentException("the time-out " + timeout + " is not between "
          + SHORTEST.toMillis() + " ms and " + LONGEST.toMinutes() + " minutes");
    }
    if (members.isEmpty()) {
      throw new IllegalArgumentException("a cluster needs members: name at least one");
    }
    SortedMap<String, String> all = new TreeMap<>(members);
    all.putAll(clients);
    if (all.size() < members.size() + clients.size()) {
      throw new IllegalArgumentException("a member and a client have the same name: " + clients);
    }
    all.forEach((name, address) -> {
      if (!name.matches(WORD)) {
        throw new IllegalArgumentException("'" + name
            + "' cannot be the name of a process: use lower-case letters, digits and '-'");
      }
      Address.of(address);
    });
  }

  /** A list that knows of no earlier cluster. */
  public ClusterFile(
      String protocol,
      Duration timeout,
      SortedMap<String, String> members,
      SortedMap<String, String> clients) {
    this(protocol, timeout, members, clients, ClusterIdentity.NONE);
  }

  /**
   * The list with which a member starts on an empty folder in a cluster that exists. This is the
   * operator's word that its earlier folder, if any, is never used again. Its node sees the number as
   * {@code disk()}, and must catch up before it counts.
   *
   * @param disk at least 2, and higher than every number that this member has had
   */
  public ClusterFile withNewDisk(String member, int disk) {
    if (disk < 2) {
      throw new IllegalArgumentException("disk " + disk + " is not a new one: give 2 or more");
    }
    return with(identityOrPlan().with(member, new Seat(disk, "", address(member).toString())));
  }

  /** The same list with another timeout. */
  public ClusterFile withTimeout(Duration other) {
    return new ClusterFile(protocol, other, members, clients, identity);
  }

  /** The same list with this member added, or at another address. */
  public ClusterFile withMember(String name, String address) {
    SortedMap<String, String> next = new TreeMap<>(members);
    next.remove(name);
    if (next.containsValue(address) || clients.containsValue(address)) {
      throw new IllegalArgumentException(address + " is in the list already: choose another port");
    }
    next.put(name, address);
    return new ClusterFile(protocol, timeout, next, clients, identity);
  }

  /**
   * The same list, in which these of its processes are attached, as a storage or a fence is. Each has a
   * folder and an address like a member. But no node takes it for a peer, no client asks it, and it
   * counts in no majority. Their names become a part of the protocol's, so all processes agree on them.
   */
  public ClusterFile withAttached(List<String> names) {
    if (!members.keySet().containsAll(names) || names.containsAll(members.keySet())) {
      throw new IllegalArgumentException(
          "cannot attach " + names + " in a list of " + members.keySet()
              + ": give each of them an address in the list, next to at least one member");
    }
    List<String> added =
        names.stream().distinct().filter(name -> !attached().contains(name)).toList();
    return new ClusterFile(
        new ProtocolName(protocol, added).text(), timeout, members, clients, identity);
  }

  ProtocolName.Rebuild rebuild() {
    return ProtocolName.parse(protocol).rebuild();
  }

  /** Those of the listed processes that are {@linkplain #withAttached attached}. */
  public List<String> attached() {
    return ProtocolName.parse(protocol).attached().stream()
        .filter(members::containsKey)
        .toList();
  }

  /** True if all members are on the loopback interface. */
  public boolean isLocal() {
    return members.values().stream().allMatch(one -> Address.of(one).isLoopback());
  }

  ClusterFile with(ClusterIdentity other) {
    return new ClusterFile(protocol, timeout, members, clients, other);
  }

  ClusterIdentity identityOrPlan() {
    return identity.equals(ClusterIdentity.NONE) ? ClusterIdentity.planned(members) : identity;
  }

  /** Refuses this list for data that were written with other members or another protocol. */
  void checkDescribes(String storedProtocol, ClusterIdentity stored) {
    if (!protocol.equals(storedProtocol)) {
      throw new IllegalArgumentException("this cluster runs " + storedProtocol + ", not " + protocol
          + ": keep its protocol, or use another folder for a new cluster");
    }
    List<String> names = List.copyOf(members.keySet());
    boolean isRevised = identity.version() > 0 && names.equals(identity.members());
    boolean isEarlier = !stored.founders().containsAll(names) // that of a member that joined later
        && stored.seats().keySet().containsAll(names);
    if (!isRevised
        && !isEarlier
        && !names.equals(stored.members())
        && !names.equals(stored.founders())) {
      throw new IllegalArgumentException("the members of this cluster are " + stored.members()
          + ", not " + names
          + ": start with those, and change them with ./lab cluster add or remove"
          + " (in Java: add or remove at a running member)");
    }
  }

  /** This list with the later members and seats that another copy of its identity knows. */
  ClusterFile following(ClusterIdentity other) {
    ClusterIdentity both = other.merge(identity);
    SortedMap<String, String> next = new TreeMap<>();
    for (String name : both.version() > 0 ? both.members() : members.keySet()) {
      Seat seat = both.seat(name);
      boolean isNewer = identity.seats().containsKey(name)
          && seat.disk() > identity.seat(name).disk();
      next.put(
          name,
          isNewer ? seat.address() : seat.correct(members.getOrDefault(name, seat.address())));
    }
    next.values().removeIf(String::isEmpty); // its seat is still on its way here
    return new ClusterFile(protocol, timeout, next, clients, both);
  }

  /** Like {@link #following}, with former members as clients: they can be told that they are out. */
  ClusterFile reaching(ClusterIdentity other) {
    ClusterFile now = following(other);
    SortedMap<String, String> outside = new TreeMap<>(clients);
    other
        .seats()
        .forEach((name, seat) -> outside.put(name, members.getOrDefault(name, seat.address())));
    outside.keySet().removeAll(now.members.keySet());
    return new ClusterFile(protocol, timeout, now.members, outside, now.identity);
  }

  /**
   * Returns the address of a member or a client.
   *
   * @throws IllegalArgumentException if there is none with this name
   */
  Address address(String name) {
    String address = members.getOrDefault(name, clients.get(name));
    if (address == null) {
      throw new IllegalArgumentException("there is no '" + name + "' in this cluster, only "
          + String.join(", ", members.keySet()));
    }
    return Address.of(address);
  }

  /** Writes this list to the folder of the cluster. */
  public void write(Path data) {
    try {
      PrivateFiles.createFolders(data);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
    update(data, stored -> Optional.of(this));
  }

  /** Replaces the list in a folder, unless the change is empty. Processes take turns at this. */
  static void update(Path data, UnaryOperator<Optional<ClusterFile>> change) {
    try {
      ListLock.change(data, ListLock.PATIENCE, () -> {
        Optional<ClusterFile> stored = existsIn(data) ? last(data) : Optional.empty();
        Optional<ClusterFile> next = change.apply(stored);
        if (next.isPresent() && !next.equals(stored)) {
          WholeFile.write(data.resolve(NAME), JsonSeal.sealed(CODEC.encode(next.get())));
        }
      });
    } catch (IOException failed) {
      throw new UncheckedIOException(
          "cannot write to " + data + ": " + FileFailure.reason(failed), failed);
    }
  }

  /** Reads the list of the cluster that runs in this folder. */
  public static ClusterFile read(Path data) {
    try {
      ClusterFile list = readFile(data.resolve(NAME));
      new ClusterFolder(data).checkIsNoCopy(list);
      return list;
    } catch (NoSuchFileException none) {
      throw new IllegalArgumentException("no cluster runs in " + data + ": start one there", none);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  private static ClusterFile readFile(Path file) throws IOException {
    byte[] bytes = TemporaryFiles.whenFree(() -> Files.readAllBytes(file));
    try {
      JsonObject json = JsonSeal.opened(bytes);
      if (!json.containsKey("identity")) {
        json.put("identity", new JsonObject(CODEC.encode(ClusterIdentity.NONE)));
      }
      return CODEC.decode(json.toBuffer(), ClusterFile.class);
    } catch (IllegalArgumentException wrong) {
      RuntimeException withLine = wrong.getCause() instanceof JacksonException misfit
          ? JsonSeal.json(bytes).wrong(misfit, wrong.getMessage())
          : wrong;
      throw new IllegalArgumentException(
          file + " is damaged: " + withLine.getMessage()
              + ". Put a copy back; or delete it, which ends the members here, and start them with"
              + " their first options. If you have edited it on purpose, remove its field crc32c"
              + " and the comma before it",
          wrong);
    }
  }

  /** The last cluster in this folder, running or not. The data of its members are still there. */
  public static Optional<ClusterFile> last(Path data) {
    try {
      for (String name : List.of(NAME, ENDED)) {
        if (Files.exists(data.resolve(name))) {
          return Optional.of(readFile(data.resolve(name)));
        }
      }
      return Optional.empty();
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  /**
   * Ends the cluster in this folder by renaming its file: the members notice and exit. Their data
   * stay. If the file stays locked for three seconds, as by a paused member, all members are killed.
   */
  public static void end(Path data) {
    ListLock.Change rename = () -> TemporaryFiles.rename(data.resolve(NAME), data.resolve(ENDED));
    try {
      if (!ListLock.tryChange(data, BEFORE_KILLING, rename)) {
        killMembers(data);
        ListLock.change(data, ListLock.PATIENCE, rename);
      }
    } catch (NoSuchFileException ended) {
      return;
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  private static void killMembers(Path data) throws IOException {
    try (Stream<Path> folders = Files.list(data)) {
      folders
          .flatMap(folder -> Endpoint.read(folder).flatMap(Endpoint::process).stream())
          .filter(member -> !member.equals(ProcessHandle.current()))
          .forEach(ProcessHandle::destroyForcibly);
    }
  }

  /** True if a cluster has run and ended in this folder before clusters had an identity. */
  static boolean hasEndedWithoutIdentity(Path data) {
    try {
      return !Files.readString(data.resolve(ENDED)).contains("\"identity\"");
    } catch (IOException none) {
      return false;
    }
  }

  /** True if any cluster runs in this folder. */
  public static boolean existsIn(Path data) {
    return Files.exists(data.resolve(NAME));
  }

  /** True if this cluster still runs in this folder. */
  boolean isStillIn(Path data) {
    try {
      ClusterFile now = readFile(data.resolve(NAME));
      return (identity.isFounded() && now.identity.isFounded())
          ? !identity.isForeignTo(now.identity)
          : !Collections.disjoint(members.entrySet(), now.members.entrySet());
    } catch (NoSuchFileException gone) {
      return false;
    } catch (IOException | IllegalArgumentException unreadable) {
      return true; // damage or a temporary disk error must not end the cluster
    }
  }

  /**
   * Creates the list for a cluster on this machine, with ports that are free now. They are below
   * the range from which the system takes ports for outgoing connections, so a member that restarts
   * finds its port still free.
   */
  public static ClusterFile local(
      String protocol, Duration timeout, List<String> members, int clients) {
    SplittableRandom random = new SplittableRandom();
    Set<Integer> taken = new HashSet<>();
    SortedMap<String, String> byName = new TreeMap<>();
    members.forEach(name -> byName.put(name, freeAddress(random, taken)));
    SortedMap<String, String> forClients = new TreeMap<>();
    for (int i = 1; i <= clients; i++) {
      forClients.put("client-" + i, freeAddress(random, taken));
    }
    return new ClusterFile(protocol, timeout, byName, forClients);
  }

  /** An address on this machine for one more member. */
  public String freeAddress() {
    Set<Integer> taken = new HashSet<>();
    ports().forEach(port -> taken.addAll(List.of(port, port + TO_HTTP_PORT)));
    return freeAddress(new SplittableRandom(), taken);
  }

  /** True if this member could listen at its address; if that is elsewhere, at its port here. */
  public boolean hasFreePort(String member) {
    Address address = address(member);
    return isFree(address.isOfThisMachine() ? address.host() : LOOPBACK, address.port());
  }

  boolean hasFreePorts() {
    return members.keySet().stream().allMatch(this::hasFreePort);
  }

  ClusterFile onFreePorts() {
    SplittableRandom random = new SplittableRandom();
    Set<Integer> taken = new HashSet<>();
    SortedMap<String, String> forMembers = new TreeMap<>(members);
    SortedMap<String, String> forClients = new TreeMap<>(clients);
    forMembers.replaceAll((name, old) -> freeAddress(random, taken));
    forClients.replaceAll((name, old) -> freeAddress(random, taken));
    return new ClusterFile(protocol, timeout, forMembers, forClients, identity);
  }

  private Stream<Integer> ports() {
    return Stream.concat(members.values().stream(), clients.values().stream())
        .map(one -> Address.of(one).port());
  }

  private static String freeAddress(SplittableRandom random, Set<Integer> taken) {
    int port = random.nextInt(LOWEST_PORT, HIGHEST_PORT);
    while (Stream.of(port, port + TO_HTTP_PORT)
        .anyMatch(one -> taken.contains(one) || !isFree(LOOPBACK, one))) {
      port = random.nextInt(LOWEST_PORT, HIGHEST_PORT);
    }
    taken.addAll(List.of(port, port + TO_HTTP_PORT));
    return LOOPBACK + ":" + port;
  }

  private static boolean isFree(String host, int port) {
    try (ServerSocket probe = new ServerSocket(port, 1, InetAddress.getByName(host))) {
      return probe.isBound();
    } catch (IOException inUse) {
      return false;
    }
  }
}
