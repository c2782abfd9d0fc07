package dev.understudy.coach;

import dev.understudy.launch.Program;
import dev.understudy.launch.internal.EditedJson;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.core.type.TypeReference;

/**
 * The exercises of the project.
 *
 * @param folder contains each exercise in a subfolder {@code NN-words}, and each project in {@code
 *     pN-words}
 */
public record Catalogue(Path folder) {
  private static final TypeReference<Facts> FACTS = new TypeReference<>() {};
  private static final String NAME =
      "two digits, a hyphen and words in lower case, such as 24-chain-replication";
  private static final Pattern NUMBER = Pattern.compile("[eE]?(\\d{1,4})");

  /**
   * The content of {@code exercise.json}. Unknown fields are refused, and missing ones are named.
   *
   * @param after the folder that it follows in the course, if its number does not say so
   * @param optional whether it counts only when it is named
   * @param writesTests whether the learner writes tests, and not a node
   * @param parts by the name of each part, the folders that can supply it, the preferred one first
   * @param groupOfParts the group of tests that the learner's own parts run in, after a pass
   * @param substitutes the groups that test a function which ours can replace in the other groups
   */
  private record Facts(
      String title,
      int minutes,
      String className,
      List<Exercise.Group> groups,
      List<String> lessonClasses,
      String buildsOn,
      String after,
      boolean optional,
      boolean writesTests,
      Map<String, List<String>> parts,
      String groupOfParts,
      List<String> substitutes) {}

  /**
   * All exercises, in the order of the course. Having none is an error, because
   * a check of nothing proves nothing.
   */
  public List<Exercise> all() {
    List<Exercise> exercises = list();
    if (exercises.isEmpty()) {
      throw new ExerciseException("there are no exercises in " + folder);
    }
    return exercises;
  }

  /**
   * Finds an exercise by its number (05, 5, E05, p1), its full name, or its name without the number.
   */
  public Optional<Exercise> find(String name) {
    return numberedIn(folder).stream()
        .filter(exercise -> answersTo(exercise, name))
        .findFirst();
  }

  /**
   * The exercise in this folder, which may be anywhere; or else those in its subfolders, or in those
   * of its folder {@code exercises}. They may build on exercises of this catalogue.
   *
   * @throws ExerciseException if there is no such folder, or if an exercise in it would be left out
   */
  public List<Exercise> at(Path place) {
    if (!Files.isDirectory(place)) {
      throw new ExerciseException("there is no folder " + place);
    }
    Path real = realPath(place);
    boolean isExercise = Stream.of("exercise.json", "suite", "solution")
        .anyMatch(part -> Files.exists(real.resolve(part)));
    if (isExercise && !isNumbered(real)) {
      throw new ExerciseException(place + " needs another name: " + NAME);
    } else if (isExercise) {
      return List.of(load(real));
    }
    Path below = real.resolve("exercises");
    return list(real, Files.isDirectory(below) ? below : real);
  }

  /** The exercises that count for a total if none is named. */
  public List<Exercise> required() {
    return all().stream()
        .filter(exercise -> !facts(exercise.folder()).optional())
        .toList();
  }

  private static boolean answersTo(Exercise exercise, String name) {
    Matcher number = NUMBER.matcher(name);
    return exercise.id().equals(name)
        || exercise.id().substring(3).equals(name)
        || exercise.number().equalsIgnoreCase(name)
        || (number.matches()
            && !exercise.isProject()
            && Integer.parseInt(number.group(1)) == Integer.parseInt(exercise.number()));
  }

  /** The same as {@link #all}, for a course that may have none. */
  public List<Exercise> list() {
    return list(folder, folder);
  }

  /** The exercises in the parent, which must be all that are anywhere below the top. */
  private List<Exercise> list(Path top, Path parent) {
    exerciseFoldersBelow(top)
        .filter(found -> !isNumbered(found) || !found.getParent().equals(parent))
        .findFirst()
        .ifPresent(stray -> {
          throw new ExerciseException(
              stray + " has an exercise.json, and would be left out: put it" + " directly into "
                  + parent + " and name it with " + NAME + ", or move it out of " + top);
        });
    return numberedIn(parent);
  }

  /** Skips what builds and tools write, and copies of the whole course, such as a submission. */
  private static Stream<Path> exerciseFoldersBelow(Path top) {
    File[] folders = top.toFile().listFiles(File::isDirectory);
    return Stream.of(folders == null ? new File[0] : folders)
        .sorted()
        .map(File::toPath)
        .flatMap(child -> {
          if (Files.exists(child.resolve("exercise.json"))) {
            return Stream.concat(Stream.of(child), exerciseFoldersBelow(child));
          }
          boolean isSkipped = child.getFileName().toString().matches("target|node_modules|\\..*")
              || Files.isSymbolicLink(child)
              || Files.isRegularFile(child.resolve("lab"));
          return isSkipped ? Stream.of() : exerciseFoldersBelow(child);
        });
  }

  private List<Exercise> numberedIn(Path parent) {
    if (!Files.isDirectory(parent)) {
      return List.of();
    }
    try (Stream<Path> folders = Files.list(parent)) {
      return folders
          .filter(Catalogue::isNumbered)
          .map(this::load)
          .sorted(Comparator.comparing(Catalogue::place))
          .toList();
    } catch (IOException unreadable) {
      throw new ExerciseException("cannot read " + parent, unreadable);
    }
  }

  private static boolean isNumbered(Path folder) {
    return String.valueOf(folder.getFileName()).matches(Exercise.FOLDER_NAME);
  }

  private static Path realPath(Path place) {
    try {
      return place.toRealPath();
    } catch (IOException missing) {
      throw new ExerciseException("cannot read " + place, missing);
    }
  }

  static Exercise read(Path folder) {
    return new Catalogue(folder.resolveSibling("")).load(folder);
  }

  /** An exercise of the course is the same one under every path that leads to it. */
  private Exercise load(Path place) {
    Path ours = folder.resolve(place.getFileName());
    return Files.exists(ours) && realPath(ours).equals(realPath(place))
        ? load(ours, Exercise.numberOf(ours))
        : load(place, Program.quoted(place));
  }

  /** The folder with this name next to an exercise, or else in the course. */
  private Path near(Path exercise, String name) {
    Path sibling = exercise.resolveSibling(name);
    return Files.isDirectory(sibling) ? sibling : folder.resolve(name);
  }

  private Exercise load(Path folder, String argument) {
    EditedJson file = json(folder);
    Facts facts = file.as(FACTS);
    require(
        file, "/title", "title, a text", facts.title() != null && !facts.title().isBlank());
    require(file, "/minutes", "minutes, more than 0", facts.minutes() > 0);
    require(file, "/className", "className, a Java name", isName(facts.className()));
    checkGroups(
        file, facts, folder.getFileName().toString().startsWith("00") ? 0 : 1); // the warm-up
    Optional<Path> earlier = Optional.ofNullable(facts.buildsOn()).map(name -> near(folder, name));
    require(
        file,
        "/buildsOn",
        "as buildsOn the folder of an earlier exercise",
        earlier.stream()
            .allMatch(one ->
                one.getFileName().compareTo(folder.getFileName()) < 0 && Files.isDirectory(one)));
    require(
        file,
        "/after",
        "as after the folder of another exercise",
        facts.after() == null || facts.after().matches(Exercise.FOLDER_NAME)); // it may be left out
    return new Exercise(
        folder,
        facts.title(),
        facts.minutes(),
        facts.className(),
        facts.groups(),
        Objects.requireNonNullElse(facts.lessonClasses(), List.of()),
        earlier.map(this::load).map(Foundation::learners),
        argument);
  }

  private static void checkGroups(EditedJson file, Facts facts, int minPoints) {
    require(
        file,
        "/groups",
        "groups, at least one",
        facts.groups() != null && !facts.groups().isEmpty());
    Set<String> names = new HashSet<>();
    for (Exercise.Group group : facts.groups()) {
      String place = "/groups/" + names.size();
      boolean isWhole =
          group.name() != null && group.title() != null && group.points() >= minPoints;
      require(file, place, "for each group a name, a title and points, more than 0", isWhole);
      require(file, place, "another name for each group", names.add(group.name()));
    }
    require(
        file,
        "/groupOfParts",
        "as groupOfParts the name of a group",
        facts.parts() == null || names.contains(facts.groupOfParts()));
    require(
        file,
        "/substitutes",
        "as substitutes the names of groups",
        facts.substitutes() == null || names.containsAll(facts.substitutes()));
  }

  /** True if the learner's class has tests. An exercise that is made in code has no such fact. */
  static boolean writesTests(Exercise exercise) {
    return Files.exists(exercise.folder().resolve("exercise.json"))
        && facts(exercise.folder()).writesTests();
  }

  /** A text that sorts directly after that of the exercise before it. */
  private static String place(Exercise exercise) {
    String after = facts(exercise.folder()).after();
    return after == null ? exercise.id() : after + " " + exercise.id();
  }

  private static Facts facts(Path folder) {
    return json(folder).as(FACTS);
  }

  private static EditedJson json(Path folder) {
    Path file = folder.resolve("exercise.json");
    try {
      return EditedJson.read(file, ExerciseException::new);
    } catch (IOException unreadable) {
      throw new ExerciseException("cannot read " + file + ": every exercise has one", unreadable);
    }
  }

  private static boolean isName(String text) {
    return text != null && text.matches("[A-Z]\\w*");
  }

  private static void require(EditedJson file, String pointer, String what, boolean isThere) {
    if (!isThere) {
      throw file.wrong(pointer, "it needs " + what);
    }
  }
}
