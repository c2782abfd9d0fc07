package dev.understudy.service.internal;

import dev.understudy.distributed.internal.ProtocolName;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** How a cluster file names a blueprint, and where the processes of its fences listen. */
public final class BlueprintProtocol {
  private static final int TO_ATTACHED_PORTS = 100;

  private BlueprintProtocol() {}

  /** The name for the design with these options of the command line, and these attached nodes. */
  public static String of(String options, List<String> attached) {
    return ProtocolName.ofBlueprint(options, attached).text();
  }

  /** The options in such a name; empty for any other protocol. */
  public static Optional<String> optionsIn(String protocol) {
    return ProtocolName.parse(protocol).blueprintOptions();
  }

  /** The attached nodes in such a name. */
  public static List<String> attachedIn(String protocol) {
    return optionsIn(protocol).isPresent() ? ProtocolName.parse(protocol).attached() : List.of();
  }

  /** A protocol as a message names it. */
  public static String inWords(String protocol) {
    return optionsIn(protocol).orElse(protocol);
  }

  /** Adds the attached nodes that have no address yet, on the host of this member. */
  public static SortedMap<String, String> withAttached(
      String protocol, Map<String, String> addresses, String member) {
    SortedMap<String, String> all = new TreeMap<>(addresses);
    Matcher near = Pattern.compile("(.*:)(\\d{1,5})").matcher(addresses.get(member));
    if (near.matches()) { // otherwise the cluster file refuses the address
      int port = Integer.parseInt(near.group(2)) + TO_ATTACHED_PORTS;
      for (String name : attachedIn(protocol)) {
        while (all.containsValue(near.group(1) + port)) {
          port++;
        }
        all.putIfAbsent(name, near.group(1) + port);
      }
    }
    return all;
  }
}
