package dev.understudy.postgres;

import dev.understudy.launch.Program;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The PostgreSQL programs of this machine. They refuse to run as root, so root runs them as another
 * user, who also owns their files.
 */
public final class Installation {
  private static final Duration LIMIT = Duration.ofMinutes(30);
  /** The environment variable that names the folder of the programs. */
  public static final String VARIABLE = "UNDERSTUDY_POSTGRES";

  /** The message for a user without PostgreSQL. */
  public static final String MISSING = "there is no PostgreSQL 12 or later: install it (on Debian:"
      + " apt-get install postgresql), or name the folder of initdb and postgres in " + VARIABLE
      + "; on Windows use WSL, because its servers are run with sh and signals";

  private static final List<String> PROGRAMS = List.of("initdb", "pg_basebackup", "postgres");
  private static final Path DEBIAN = Path.of("/usr/lib/postgresql");

  private final Path programs;
  private final Optional<UserPrincipal> user; // empty: this process's own

  private Installation(Path programs) {
    this.programs = programs;
    user = System.getProperty("user.name").equals("root")
        ? Stream.of("postgres", "nobody").flatMap(Installation::user).findFirst()
        : Optional.empty();
  }

  /**
   * Looks in the folder that the variable names. Without the variable, looks on the PATH and then
   * in Debian's folders.
   */
  public static Optional<Installation> find() {
    String named = System.getenv(VARIABLE);
    Stream<Path> places =
        named != null ? Stream.of(Path.of(named)) : Stream.concat(onPath(), ofDebian());
    return places.filter(Installation::isComplete).findFirst().map(Installation::new);
  }

  private static boolean isComplete(Path folder) {
    return PROGRAMS.stream().allMatch(program -> Files.isExecutable(folder.resolve(program)));
  }

  private static Stream<Path> onPath() {
    return Stream.of(System.getenv("PATH").split(File.pathSeparator)).map(Path::of);
  }

  /** The folders of Debian's packages, the latest version first. */
  private static Stream<Path> ofDebian() {
    String[] versions = DEBIAN.toFile().list();
    return Stream.of(versions == null ? new String[0] : versions)
        .sorted(Comparator.comparingInt(String::length)
            .thenComparing(version -> version)
            .reversed())
        .map(version -> DEBIAN.resolve(version).resolve("bin"));
  }

  private static Stream<UserPrincipal> user(String name) {
    try {
      return Stream.of(
          FileSystems.getDefault().getUserPrincipalLookupService().lookupPrincipalByName(name));
    } catch (IOException unknown) {
      return Stream.empty();
    }
  }

  /** Gives this file or folder to the user who runs the programs. */
  void own(Path file) {
    try {
      if (user.isPresent()) {
        Files.setOwner(file, user.get());
      }
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  /** The command line that starts a program. */
  List<String> command(String program, String... arguments) {
    List<String> command = new ArrayList<>();
    user.ifPresent(other ->
        command.addAll(List.of("setpriv", "--reuid=" + other.getName(), "--clear-groups")));
    command.add(programs.resolve(program).toString());
    command.addAll(List.of(arguments));
    return command;
  }

  /** A program without the user's settings for other servers, such as PGSSLMODE or PGPORT. */
  static Program isolated(List<String> command) {
    return Program.of(command).withoutVariables(name -> name.startsWith("PG"));
  }

  /** The version, such as "postgres (PostgreSQL) 15.18". */
  public String version() {
    return run(programs, "", "postgres", "--version").strip();
  }

  /** Runs a program in this folder until it ends, and returns its output. */
  String run(Path folder, String password, String program, String... arguments) {
    try {
      return isolated(command(program, arguments))
          .withVariables(Map.of("PGPASSWORD", password))
          .in(folder)
          .output(LIMIT);
    } catch (IOException failed) {
      String advice = user.filter(other -> failed.toString().contains("Permission denied"))
          .map(other -> "\nroot runs PostgreSQL as " + other.getName() + ", who cannot enter "
              + folder + ": work in a folder that every user may enter, or as another user")
          .orElse("");
      throw new IllegalStateException(
          program + " did not succeed: " + failed.getMessage() + advice, failed);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while " + program + " ran", interrupted);
    }
  }
}
