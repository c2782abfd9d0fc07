package dev.understudy.lab;

import dev.understudy.coach.Catalogue;
import dev.understudy.coach.Exercise;
import dev.understudy.distributed.ClusterFile;
import dev.understudy.lab.cli.Exit;
import dev.understudy.lab.cli.Project;
import dev.understudy.lab.cli.WrongInput;
import dev.understudy.launch.Program;
import dev.understudy.launch.TemporaryFiles;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;

/** Finds the classes for the archive by running some commands. None runs the learner's code. */
@Command(
    name = "class-archive",
    description = "Makes the class-data archive, from which the JVMs of all users of this"
        + " installation map their classes instead of parsing them. See docs/COMMANDS.md.")
record ClassArchive(Project project) implements Callable<Integer> {
  private static final Duration TIMEOUT = Duration.ofMinutes(5);
  private static final String NOTEBOOK = """
      {"nbformat": 4, "nbformat_minor": 4, "metadata": {"kernelspec": {"language": "java"}}, "cells": [
       {"cell_type": "code", "metadata": {}, "outputs": [], "source": ["import dev.understudy.cluster.*;",
        "record Seed(int value) {}", "Cluster.simulated(new Seed(1).value()).now()"]}]}""";

  /** Writes FOLDER.jsa last. The script {@code lab} makes that scratch folder, and cleans up. */
  @Override
  public Integer call() throws IOException, InterruptedException {
    if (!Boolean.getBoolean("understudy.makes.classes")) {
      throw new WrongInput("only the script lab makes a class-data archive; lab.cmd uses none");
    }
    Path folder = project.privateFolder();
    ClusterFile.local("raft", Duration.ofSeconds(1), List.of("a"), 0).write(folder.resolve("data"));
    lab(folder, "node a --for 1s --data data --http-port 0").output(TIMEOUT);
    // Without the compiler, it takes less of a member's memory.
    dump(folder, ".jsa.server", "-XX:+UseCompactObjectHeaders");

    Files.writeString(folder.resolve("cell.ipynb"), NOTEBOOK);
    lab(folder, "sim async-failover").output(TIMEOUT);
    gradeStub(folder);
    lab(folder, "notebooks --run cell.ipynb").output(TIMEOUT);
    dump(folder, ".jsa", "-XX:-UseCompactObjectHeaders");
    return Exit.HOLDS;
  }

  /** Grades the first exercise with points, if this edition has one. */
  private void gradeStub(Path folder) throws IOException, InterruptedException {
    Optional<Exercise> first = new Catalogue(project.exercises())
        .list().stream().filter(one -> one.points() > 0 && !one.isProject()).findFirst();
    if (first.isPresent()) {
      Exercise exercise = first.get();
      Path submission = Files.createDirectories(folder.resolve("submissions/stub"));
      Files.writeString(submission.resolve(exercise.learnersFile().getFileName()), exercise.stub());
      lab(
              folder,
              "exercises grade " + exercise.number()
                  + " --submissions submissions --feedback feedback")
          .answer(TIMEOUT);
    }
  }

  /** Archives the classes that have been loaded so far, for the JVMs with such object headers. */
  private static void dump(Path folder, String suffix, String headers)
      throws IOException, InterruptedException {
    Path part = TemporaryFiles.nextTo(folder.resolve("archive"));
    Files.write(folder.resolve("classes"), loadedClasses(folder));
    Program.server(
            Lab.class,
            headers,
            "-Xshare:dump",
            "-XX:SharedClassListFile=classes",
            "-XX:SharedArchiveFile=" + part)
        .in(folder)
        .output(TIMEOUT);
    part.toFile().setWritable(true); // the JVM leaves it read-only, and a sync needs to write
    TemporaryFiles.renameDurably(part, Path.of(folder + suffix));
  }

  /** The variable also reaches the JVMs that the command starts. */
  private Program lab(Path folder, String command) {
    return Program.java(
            Lab.class,
            "-Dunderstudy.home=" + project.root(),
            "-Dunderstudy.private=" + folder,
            "-Djava.io.tmpdir=" + folder)
        .with(command.split(" "))
        .withVariables(
            Map.of("JAVA_TOOL_OPTIONS", "\"-XX:DumpLoadedClassList=" + folder + "/%p.list\""))
        .in(folder);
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
