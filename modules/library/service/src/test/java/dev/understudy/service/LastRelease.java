package dev.understudy.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import dev.understudy.launch.Program;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;

/**
 * The library as it was released last, built from its commit and kept in {@code target}. It has its
 * own versions of Vert.x, Jackson and the other libraries, which Maven fetches for that commit's POMs.
 * The compiler is called directly, because that release's Maven build takes several times as long.
 */
final class LastRelease {
  static final String VERSION = "2.0.0";
  static final String COMMIT = "0d4d6934d0d9f5b6486107e3513bd6429501c37b"; // also in ci.yml

  private static final Path ROOT = Path.of("../../..");
  private static final Path FOLDER = Path.of("target", "last-release", COMMIT);
  private static final Path JAR = FOLDER.resolve("classes.jar"); // written last
  private static final Path LIBRARIES = FOLDER.resolve("lib");
  private static final Duration LIMIT = Duration.ofMinutes(5);

  /** These are compiled, and with them the classes that they use. */
  private static final String ROOTS =
      ".*/(library/(service|embedded)|concepts/(blueprint|crdt))/.*\\.java";

  private LastRelease() {}

  /** Loads that release, its libraries and our tests, and none of today's main classes. */
  static ClassLoader load(Path scratch) throws IOException, InterruptedException {
    if (!Files.exists(JAR)) {
      requireHistory();
      fetchLibraries(scratch);
      build(scratch);
    }
    List<URL> path = new ArrayList<>();
    path.add(JAR.toUri().toURL());
    path.add(LastRelease.class.getProtectionDomain().getCodeSource().getLocation());
    for (String library : libraries()) {
      path.add(Path.of(library).toUri().toURL());
    }
    return new URLClassLoader(path.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
  }

  private static void requireHistory() throws InterruptedException {
    if (git("cat-file", "-e", COMMIT).answer(LIMIT).isEmpty()) {
      String reason = "release " + VERSION + " cannot be built, because Git or its commit is"
          + " missing: run git fetch origin " + COMMIT + " in a clone";
      assertThat(System.getenv("UNDERSTUDY_UPGRADE_TESTS")).as(reason).isNullOrEmpty();
      System.out.println("SKIPPED the rolling upgrade: " + reason);
      abort(reason);
    }
  }

  /** Maven gets the POMs without their sources, so it compiles nothing and only resolves. */
  private static void fetchLibraries(Path scratch) throws IOException, InterruptedException {
    Path poms = Files.createDirectories(scratch.resolve("poms")).toAbsolutePath();
    Path zip = scratch.resolve("poms.zip").toAbsolutePath();
    git("archive", "-0", "--output=" + zip, COMMIT, "*pom.xml", ".mvn").output(LIMIT);
    try (FileSystem archive = FileSystems.newFileSystem(zip);
        Stream<Path> files = Files.walk(archive.getPath(""))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        copy(file, poms.resolve(file.toString()));
      }
    }
    Program.of("sh", "mvnw", "-B", "-q", "-f", poms.toString())
        .with("-pl", ":understudy-service", "-am", "-Denforcer.skip", "test-compile")
        .with("org.apache.maven.plugins:maven-dependency-plugin:build-classpath")
        .with("-DincludeScope=runtime", "-DexcludeGroupIds=dev.understudy")
        .with("-Dmdep.outputFile=target/class-path")
        .with(Stream.ofNullable(System.getProperty("localRepository")) // Surefire sets it
            .map(folder -> "-Dmaven.repo.local=" + folder)
            .toList())
        .withVariables(Map.of("JAVA_HOME", System.getProperty("java.home")))
        .in(ROOT)
        .output(LIMIT);
    String classPath = Files.readString(poms.resolve("modules/library/service/target/class-path"));
    for (Path jar : Stream.of(classPath.split(File.pathSeparator)).map(Path::of).toList()) {
      copy(jar, LIBRARIES.resolve(jar.getFileName()));
    }
  }

  private static void copy(Path from, Path to) throws IOException {
    Files.createDirectories(to.getParent());
    Files.copy(from, to, StandardCopyOption.REPLACE_EXISTING);
  }

  private static void build(Path scratch) throws IOException, InterruptedException {
    Path zip = scratch.resolve("sources.zip").toAbsolutePath();
    git("archive", "-0", "--output=" + zip, COMMIT)
        .with(Stream.of("engine", "instruments", "concepts", "extensions", "library")
            .map(folder -> "modules/" + folder + "/*/src/main/*")
            .toList())
        .output(LIMIT);
    Path sources = scratch.resolve("sources");
    Path classes = Files.createDirectories(scratch.resolve("classes"));
    List<String> javac = new ArrayList<>(List.of("-g", "-parameters", "-proc:none", "-nowarn"));
    javac.addAll(List.of("-encoding", "UTF-8", "-sourcepath", sources.toString()));
    javac.addAll(List.of("-cp", String.join(File.pathSeparator, libraries())));
    javac.addAll(List.of("-d", classes.toString()));
    try (FileSystem archive = FileSystems.newFileSystem(zip);
        Stream<Path> files = Files.walk(archive.getPath(""))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        Path folder = file.toString().contains("/src/main/resources/") ? classes : sources;
        Path copy = folder.resolve(file.toString().replaceFirst(".*?/src/main/\\w+/", ""));
        copy(file, copy);
        if (file.toString().matches(ROOTS)) {
          javac.add(copy.toString());
        }
      }
    }
    run("javac", javac);
    Path part = Files.createDirectories(JAR.getParent()).resolve("unfinished.jar");
    run("jar", List.of("-c0f", part.toString(), "-C", classes.toString(), "."));
    Files.move(part, JAR, StandardCopyOption.ATOMIC_MOVE);
  }

  /** The jars of others that the release runs on. */
  private static List<String> libraries() throws IOException {
    try (Stream<Path> jars = Files.list(LIBRARIES)) {
      return jars.map(Path::toString).sorted().toList();
    }
  }

  /** The value of a property in the release's root POM, such as {@code jackson.version}. */
  static String property(String name) throws IOException, InterruptedException {
    String pom = git("show", COMMIT + ":pom.xml").output(LIMIT);
    Matcher value = Pattern.compile("<" + Pattern.quote(name) + ">([^<]*)<").matcher(pom);
    assertThat(value.find()).as("whether release %s sets %s", VERSION, name).isTrue();
    return value.group(1);
  }

  private static Program git(String... arguments) {
    return Program.of("git").with(arguments).in(ROOT);
  }

  private static void run(String tool, List<String> arguments) {
    ToolProvider provider = ToolProvider.findFirst(tool).orElseThrow();
    assertThat(provider.run(System.out, System.err, arguments.toArray(String[]::new)))
        .as("the exit code of " + tool)
        .isZero();
  }
}
