package dev.understudy.benchmarks.processes;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A map on a Raft library.
 *
 * @param member a main class with the arguments of {@link EmbeddedMap}
 * @param client a class like {@link EmbeddedClient}
 */
public record Library(String name, String member, String client, String classPath) {
  /** What {@link LibraryDriver} needs. A peer must not find our Netty next to its own. */
  private static final String OF_DRIVER = "Hdr|understudy-(benchmarks|drills|postgres|storage)";

  /** The jars that an application gets with the library. The rest of the course would slow its start. */
  private static final String OF_APPLICATION =
      "vertx-core|netty|jackson-(core|databind|ann)|micrometer-(core|commons|obs)|jspecify|edn"
          + "|understudy-(embedded|raft|coordination|distributed|cluster|http|forms|launch|checker"
          + "|fencing|sim-\\d)";

  public static Library ours() {
    return new Library(
        "EmbeddedMember",
        EmbeddedMap.class.getName(),
        EmbeddedClient.class.getName(),
        ownClassPath(OF_APPLICATION + "|" + OF_DRIVER));
  }

  /** Takes the folder into which {@code benchmarks/aeron} was built. */
  public static Library aeron(Path built) throws IOException {
    return new Library("Aeron", "peer.AeronMap", "peer.AeronClient", classPathIn(built));
  }

  /** Takes the folder into which {@code benchmarks/sofajraft} was built. */
  public static Library sofaJRaft(Path built) throws IOException {
    return new Library("SOFAJRaft", "peer.SofaMap", "peer.SofaClient", classPathIn(built));
  }

  private static String classPathIn(Path built) throws IOException {
    return String.join(
        File.pathSeparator,
        built.resolve("peer.jar").toString(),
        Files.readString(built.resolve("class-path")),
        ownClassPath(OF_DRIVER));
  }

  private static String ownClassPath(String jars) {
    Pattern names = Pattern.compile(jars);
    return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
        .filter(entry ->
            !entry.endsWith(".jar") || names.matcher(new File(entry).getName()).lookingAt())
        .collect(Collectors.joining(File.pathSeparator));
  }
}
