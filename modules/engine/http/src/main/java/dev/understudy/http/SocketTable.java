package dev.understudy.http;

import java.io.BufferedReader;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The TCP sockets of this machine with their owners, as Linux lists them in /proc. */
record SocketTable(List<Path> files) {
  private static final HexFormat HEX = HexFormat.of().withUpperCase();
  private static final byte[] MAPPED = HEX.parseHex("00000000000000000000FFFF"); // before IPv4
  private static final String ESTABLISHED = "01"; // a socket that was closed may show uid 0
  private static final int STATE = 0; // the columns after the two addresses
  private static final int UID = 4;

  /** The socket at the caller's end of a connection. */
  record Socket(InetSocketAddress caller, InetSocketAddress server) {}

  static SocketTable ofThisMachine() {
    return new SocketTable(List.of(Path.of("/proc/self/net/tcp6"), Path.of("/proc/self/net/tcp")));
  }

  /**
   * The uid of each of these sockets that is established. Empty if the system lists no socket at
   * all, not even the server's. This blocks.
   */
  Optional<Map<Socket, Long>> ownersOf(Collection<Socket> sockets) throws IOException {
    Map<String, Socket> wanted = new HashMap<>();
    for (Socket socket : sockets) {
      wanted.put(text(socket.caller(), false) + " " + text(socket.server(), false), socket);
      wanted.put(text(socket.caller(), true) + " " + text(socket.server(), true), socket);
    }
    Map<Socket, Long> owners = new HashMap<>();
    boolean listsSockets = false;
    for (Path file : files.stream().filter(Files::isReadable).toList()) {
      try (BufferedReader rows = Files.newBufferedReader(file)) {
        rows.readLine(); // the headings
        String row;
        while (owners.size() < sockets.size() && (row = rows.readLine()) != null) {
          listsSockets = true;
          String[] parts = row.strip().split(" ", 4); // number, local, remote, the other columns
          Socket socket = wanted.get(parts[1] + " " + parts[2]);
          if (socket != null) {
            String[] columns = parts[3].split(" +", -1);
            if (columns[STATE].equals(ESTABLISHED)) {
              owners.put(socket, Long.valueOf(columns[UID]));
            }
          }
        }
      }
    }
    return listsSockets ? Optional.of(owners) : Optional.empty();
  }

  /** The kernel prints an address as words of 32 bits, each in the machine's byte order. */
  static String text(InetSocketAddress end, boolean asIpv6) {
    byte[] address = end.getAddress().getAddress();
    ByteBuffer words = ByteBuffer.allocate(16).order(ByteOrder.nativeOrder());
    if (asIpv6 && address.length == 4) {
      words.put(MAPPED);
    }
    words.put(address).flip();
    StringBuilder text = new StringBuilder();
    while (words.hasRemaining()) {
      text.append(HEX.toHexDigits(words.getInt()));
    }
    return text + ":" + HEX.toHexDigits((short) end.getPort());
  }
}
