package dev.understudy.service;

import dev.understudy.distributed.ClusterFile;

/** Where a member answers HTTP. It follows from the list of members, so any machine can find it. */
record HttpAddress(String host, int port) {
  /** A member at port 7001 answers HTTP at 8001. */
  static final int PORT_OFFSET = 1000;

  static HttpAddress of(ClusterFile cluster, String member) {
    String listed = cluster.members().get(member);
    if (listed == null) {
      throw new IllegalArgumentException("there is no member '" + member + "', only "
          + String.join(", ", cluster.members().keySet()));
    }
    return parse(listed, PORT_OFFSET);
  }

  /** The address in a URL without a path. */
  static HttpAddress of(String url) {
    return parse(url.substring(url.indexOf("//") + 2), 0);
  }

  private static HttpAddress parse(String address, int offset) {
    int colon = address.lastIndexOf(':');
    return new HttpAddress(
        address.substring(0, colon).replaceAll("[\\[\\]]", ""),
        Integer.parseInt(address.substring(colon + 1)) + offset);
  }

  @Override
  public String toString() {
    return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
  }
}
