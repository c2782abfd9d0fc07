package dev.understudy.lab;

import dev.understudy.lab.cli.Ports;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;

/**
 * With {@code -Dtest.class.archive}, gives a class-data archive to the hundred JVMs that these tests
 * start, in the way that {@code ./lab} does. It holds the classes that a member loads from jars.
 */
public final class ArchiveForChildren implements LauncherSessionListener {
  private static final String ARCHIVE = "understudy.classes";
  private static final String CLASS_PATH = "java.class.path";

  @Override
  public void launcherSessionOpened(LauncherSession session) {
    if (Boolean.getBoolean("test.class.archive") && System.getProperty(ARCHIVE) == null) {
      try {
        makeIn(Files.createTempDirectory(Path.of("target").toAbsolutePath(), "class-archive"));
      } catch (IOException | InterruptedException failure) {
        throw new IllegalStateException("no class-data archive for the tests' processes", failure);
      }
    }
  }

  private static void makeIn(Path folder) throws IOException, InterruptedException {
    // A JVM uses an archive only if its class path begins with the jars of that archive.
    String jars = classPath(true);
    String all = jars + File.pathSeparator + classPath(false);
    List<String> member = new ArrayList<>(List.of("-XX:DumpLoadedClassList=list", "-cp", all));
    member.addAll(List.of(Lab.class.getName(), "node", "a", "--for", "1s", "--data", "data"));
    member.addAll(List.of("--members", "a=127.0.0.1:" + Ports.choose(0)));
    java(folder, member); // if it loses its port, the list is only shorter
    Path archive = folder.resolve("classes.jsa");
    dump(folder, jars, archive.toString(), "-XX:-UseCompactObjectHeaders");
    dump(folder, jars, archive + ".server", "-XX:+UseCompactObjectHeaders");
    System.setProperty(CLASS_PATH, all);
    System.setProperty(ARCHIVE, archive.toString());
  }

  private static void dump(Path folder, String jars, String archive, String headers)
      throws IOException, InterruptedException {
    String target = "-XX:SharedArchiveFile=" + archive;
    java(
        folder,
        List.of("-Xshare:dump", "-XX:SharedClassListFile=list", headers, target, "-cp", jars));
  }

  private static String classPath(boolean ofJars) {
    return Stream.of(System.getProperty(CLASS_PATH).split(File.pathSeparator))
        .filter(entry -> entry.endsWith(".jar") == ofJars)
        .collect(Collectors.joining(File.pathSeparator));
  }

  /** Does not use {@code Program}, which reads the name of the archive when it is loaded. */
  private static void java(Path folder, List<String> arguments)
      throws IOException, InterruptedException {
    ProcessBuilder builder = new ProcessBuilder(
        Path.of(System.getProperty("java.home"), "bin", "java").toString());
    builder.command().addAll(arguments);
    builder
        .directory(folder.toFile())
        .redirectErrorStream(true)
        .redirectOutput(ProcessBuilder.Redirect.appendTo(folder.resolve("log").toFile()))
        .start()
        .waitFor();
  }
}
