package dev.understudy.distributed;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * Where the other processes listen. It begins with the cluster file. Each message between a client
 * and a member then carries a <em>card</em>: the client's has its own address, the member's has those
 * of all members. Any thread may use it.
 */
final class Directory {
  /** A guest that was forgotten is known again with its next message. */
  static final int MOST_GUESTS = 4096;

  private final Map<String, Address> guests = new LinkedHashMap<>(); // the longest silent first
  private final Set<String> binary = ConcurrentHashMap.newKeySet();
  private ClusterFile list;
  private SortedMap<String, String> members;
  private volatile List<String> names;
  private volatile String card;

  Directory(ClusterFile list) {
    follow(list);
  }

  /** Replaces the list of processes. */
  synchronized void follow(ClusterFile newList) {
    list = newList;
    members = list.members();
    names = List.copyOf(members.keySet());
    card =
        names.stream().map(name -> name + "=" + members.get(name)).collect(Collectors.joining(" "));
  }

  /** The names of the members, in order. */
  List<String> members() {
    return names;
  }

  synchronized Optional<Address> addressOf(String process) {
    return Optional.ofNullable(members.getOrDefault(process, list.clients().get(process)))
        .map(Address::of)
        .or(() -> Optional.ofNullable(guests.get(process)));
  }

  /** True if the last message of this process said so. */
  boolean readsBinary(String process) {
    return binary.contains(process);
  }

  void learnForm(String process, boolean readsBinary) {
    if (!readsBinary) {
      binary.remove(process);
    } else if (!binary.contains(process)) {
      if (binary.size() > MOST_GUESTS) {
        binary.clear(); // each is known again with its next message
      }
      binary.add(process);
    }
  }

  /** What a member tells clients. */
  String card() {
    return card;
  }

  /** Reads a member's card. The members of the file stay known, in case that member is behind. */
  synchronized void learnMembers(String newCard) {
    if (!newCard.equals(card)) {
      SortedMap<String, String> all = new TreeMap<>(list.members());
      for (String entry : newCard.split(" ", -1)) {
        String[] parts = entry.split("=", 2);
        all.put(parts[0], Address.of(parts[parts.length - 1]).toString());
      }
      members = all;
      names = List.copyOf(all.keySet());
      card = newCard;
    }
  }

  /** Reads a client's card. Only IP addresses count, so that no client causes lookups. */
  synchronized void learnGuest(String process, String itsCard) {
    Address known = guests.get(process);
    boolean isSame = known != null && known.toString().equals(itsCard); // as it mostly is
    Address address = isSame ? known : Address.of(itsCard);
    if (isSame || HostNames.isIpAddress(address.host())) {
      guests.remove(process);
      guests.put(process, address);
      if (guests.size() > MOST_GUESTS) {
        guests.remove(guests.keySet().iterator().next());
      }
    }
  }
}
