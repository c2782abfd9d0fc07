package dev.understudy.coach;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.coach.Judge.ClassFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.pitest.bytecode.analysis.ClassTree;
import org.pitest.classinfo.ClassName;
import org.pitest.classpath.ClassloaderByteArraySource;
import org.pitest.mutationtest.build.MutationInterceptor;
import org.pitest.mutationtest.build.intercept.equivalent.EquivalentReturnMutationFilter;
import org.pitest.mutationtest.build.intercept.javafeatures.ForEachLoopFilter;
import org.pitest.mutationtest.engine.Mutater;
import org.pitest.mutationtest.engine.MutationDetails;
import org.pitest.mutationtest.engine.gregor.GregorMutater;
import org.pitest.mutationtest.engine.gregor.config.Mutator;

/** The changes that PIT makes to the learner's part of a solution. */
final class Mutations {
  /** The second group leaves out checks, which is the most common mistake. */
  private static final List<String> MUTATORS = List.of("STRONGER", "REMOVE_CONDITIONALS");

  /**
   * The solution with one change.
   *
   * @param name the line of code and the change, which stay the same when other lines move
   */
  record Mutation(int lineNumber, String name, ClassFiles files) {}

  private final List<String> lines;
  private final Map<String, byte[]> classes = new TreeMap<>();
  private final Mutater mutater =
      new GregorMutater(this::bytes, method -> true, Mutator.fromStrings(MUTATORS));
  private final Exercise exercise;

  /** Compiles the solution with its marks into this empty folder. */
  Mutations(Exercise exercise, Javac javac, Path folder) throws IOException {
    this.exercise = exercise;
    Path source = exercise.folder().resolve("solution/" + exercise.className() + ".java");
    String text = Files.readString(source);
    lines = text.lines().map(String::strip).toList();
    assertThat(Compilation.of(exercise, text, source.toString(), folder, javac).problems())
        .isEmpty();
    try (Stream<Path> files = Files.list(folder)) {
      for (Path file : files.toList()) {
        classes.put(file.getFileName().toString().replace(".class", ""), Files.readAllBytes(file));
      }
    }
  }

  ClassFiles unchanged() {
    return files(classes);
  }

  /** All mutations, by line. Equal changes of equal lines are numbered. */
  List<Mutation> all() {
    List<MutationDetails> found = classes.keySet().stream()
        .filter(name -> (name + "$").startsWith(exercise.className() + "$"))
        .flatMap(name -> find(name).stream())
        .filter(details -> isLearners(details.getLineNumber()))
        .sorted(Comparator.comparingInt(MutationDetails::getLineNumber))
        .toList();
    List<Mutation> all = new ArrayList<>();
    Map<String, Integer> counts = new TreeMap<>();
    for (MutationDetails details : found) {
      String change = details.getDescription().replaceAll(" for \\S+::\\S+|(\\w+/)+", "");
      String name = "line: " + lines.get(details.getLineNumber() - 1) + "\nchange: " + change;
      int count = counts.merge(name, 1, Integer::sum);
      Map<String, byte[]> changed = new TreeMap<>(classes);
      changed.put(
          details.getClassName().asJavaName(),
          mutater.getMutation(details.getId()).getBytes());
      all.add(new Mutation(
          details.getLineNumber(), count == 1 ? name : name + " (" + count + ")", files(changed)));
    }
    return all;
  }

  /** Leaves out changes to a loop that the compiler wrote, and "true replaced with true". */
  private Collection<MutationDetails> find(String className) {
    Collection<MutationDetails> found = mutater.findMutations(ClassName.fromString(className));
    for (MutationInterceptor filter : List.of(
        new ForEachLoopFilter(), new EquivalentReturnMutationFilter().createInterceptor(null))) {
      filter.begin(ClassTree.fromBytes(classes.get(className)));
      found = filter.intercept(found, mutater);
      filter.end();
    }
    return found;
  }

  private boolean isLearners(int lineNumber) {
    List<String> before = lines.subList(0, lineNumber);
    return before.lastIndexOf(Solution.BEGIN) > before.lastIndexOf(Solution.END);
  }

  private Optional<byte[]> bytes(String className) {
    return Optional.ofNullable(classes.get(className))
        .or(() -> ClassloaderByteArraySource.fromContext().getBytes(className));
  }

  private static ClassFiles files(Map<String, byte[]> classes) {
    return (javac, folder) -> {
      for (Map.Entry<String, byte[]> one : classes.entrySet()) {
        Files.write(folder.resolve(one.getKey() + ".class"), one.getValue());
      }
      return new Compilation(List.of(), List.of());
    };
  }
}
