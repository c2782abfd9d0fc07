package dev.understudy.lab;

import dev.understudy.coach.Catalogue;
import dev.understudy.coach.Exercise;
import dev.understudy.lab.cli.Project;
import dev.understudy.launch.Program;
import dev.understudy.launch.TemporaryFiles;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/**
 * Makes the class-data archive, from which our JVMs map their classes instead of parsing them. It finds
 * these classes by running some commands in a scratch folder. None of them runs the learner's code.
 */
final class ClassArchive {
  private static final Duration TIMEOUT = Duration.ofMinutes(5);
  private static final String NOTEBOOK = """
      {"nbformat": 4, "nbformat_minor": 4, "metadata": {"kernelspec": {"language": "java"}}, "cells": [
       {"cell_type": "code", "metadata": {}, "outputs": [], "source": ["import dev.understudy.cluster.*;",
        "record Seed(int value) {}", "Cluster.simulated(new Seed(1).value()).now()"]}]}""";

  private ClassArchive() {}

  /** Takes the scratch folder, and writes FOLDER.jsa last. After a failure the folder stays. */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    Path folder = Path.of(arguments[0]);
    Process member = lab(
            folder, "node a --child --data data --http-port 0 --members a=127.0.0.1:" + freePort())
        .errorsTo(folder.resolve("member.log"))
        .start();
    member.getInputStream().read(); // it says that it is ready
    Program.end(member);
    dump(folder, ".jsa.server"); // without the compiler, it takes less of a member's memory

    Exercise exercise =
        new Catalogue(Project.ofThisProcess().exercises()).find("01").orElseThrow();
    Path submission = Files.createDirectories(folder.resolve("submissions/stub"));
    Files.writeString(submission.resolve(exercise.learnersFile().getFileName()), exercise.stub());
    Files.writeString(folder.resolve("cell.ipynb"), NOTEBOOK);
    lab(folder, "sim async-failover").answer(TIMEOUT);
    lab(folder, "exercises grade 01 --submissions submissions --feedback feedback")
        .answer(TIMEOUT);
    lab(folder, "notebooks --run cell.ipynb").output(TIMEOUT);
    dump(folder, ".jsa");
    TemporaryFiles.delete(folder);
  }

  /** Archives the classes that have been loaded so far. */
  private static void dump(Path folder, String suffix) throws IOException, InterruptedException {
    Path part = TemporaryFiles.nextTo(folder.resolve("archive"));
    Files.write(folder.resolve("classes"), loadedClasses(folder));
    Program.server(
            Lab.class,
            "-Xshare:dump",
            "-XX:SharedClassListFile=classes",
            "-XX:SharedArchiveFile=" + part)
        .in(folder)
        .output(TIMEOUT);
    part.toFile().setWritable(true); // the JVM leaves it read-only, and a sync needs to write
    TemporaryFiles.renameDurably(part, Path.of(folder + suffix));
  }

  /** The variable also reaches the JVMs that the command starts. */
  private static Program lab(Path folder, String command) {
    return Program.java(
            Lab.class,
            "-Dunderstudy.home=" + Project.ofThisProcess().root(),
            "-Dunderstudy.private=" + folder,
            "-Djava.io.tmpdir=" + folder)
        .with(command.split(" "))
        .withVariables(
            Map.of("JAVA_TOOL_OPTIONS", "\"-XX:DumpLoadedClassList=" + folder + "/%p.list\""))
        .in(folder);
  }

  private static int freePort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }

  /** Leaves out the classes of other loaders, and a last line that a killed JVM has not finished. */
  private static Set<String> loadedClasses(Path folder) throws IOException {
    Set<String> classes = new LinkedHashSet<>();
    try (DirectoryStream<Path> lists = Files.newDirectoryStream(folder, "*.list")) {
      for (Path list : lists) {
        String text = Files.readString(list);
        text.substring(0, text.lastIndexOf('\n') + 1)
            .lines()
            .filter(line -> !line.contains(" source: ") && !line.startsWith("@cp "))
            .forEach(line -> classes.add(line.replaceFirst(" id: \\d+", "")));
      }
    }
    return classes;
  }
}
