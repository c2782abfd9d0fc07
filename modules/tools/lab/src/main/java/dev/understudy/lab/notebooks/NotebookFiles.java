package dev.understudy.lab.notebooks;

import dev.understudy.lab.cli.NearMisses;
import dev.understudy.lab.cli.PathConverter;
import dev.understudy.lab.cli.WrongInput;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the notebooks of the project by name.
 *
 * @param folder their folder
 */
record NotebookFiles(Path folder) {
  private static final String SUFFIX = ".ipynb";
  private static final String TOUR = "tour";
  private static final Pattern NUMBER = Pattern.compile("[nN]?(\\d{1,6})([a-zA-Z]?)");
  private static final Pattern NUMBERED = Pattern.compile("(\\d{1,6})([a-z]?)-.*");

  /**
   * All notebooks, the tour first. Having none is an error, because a check of nothing proves nothing.
   */
  List<Path> all() {
    List<Path> notebooks = list();
    if (notebooks.isEmpty()) {
      throw new WrongInput("there are no notebooks in " + folder);
    }
    return notebooks;
  }

  /**
   * The notebooks with these names: a number (04, N04, N09b), a name with or without its number and
   * suffix, or a path. All notebooks if there are no names.
   */
  List<Path> named(List<String> names) {
    if (names.isEmpty()) {
      return all();
    }
    List<Path> all = list();
    List<Path> chosen = new ArrayList<>();
    for (String name : names) {
      for (Path notebook : resolve(name, all)) {
        if (!chosen.contains(notebook)) {
          chosen.add(notebook);
        }
      }
    }
    return chosen;
  }

  /**
   * The name of the one notebook in the folder that has these names, as part of a URI. Without names
   * that is the tour, or "" if the course has none.
   */
  String toOpen(List<String> names) {
    if (names.isEmpty()) {
      return isTour(all().get(0)) ? TOUR : "";
    }
    List<Path> named = named(names);
    if (named.size() > 1 || !all().contains(named.get(0).toAbsolutePath().normalize())) {
      throw new WrongInput("to open, name one notebook in " + folder + ", not " + named);
    }
    return URLEncoder.encode(nameOf(named.get(0)), StandardCharsets.UTF_8).replace("+", "%20");
  }

  /** The name of a notebook as users type it. */
  static String nameOf(Path notebook) {
    String file = notebook.getFileName().toString();
    return file.endsWith(SUFFIX) ? file.substring(0, file.length() - SUFFIX.length()) : file;
  }

  private List<Path> resolve(String name, List<Path> all) {
    List<Path> matching = all.stream().filter(path -> answersTo(path, name)).toList();
    if (!matching.isEmpty()) {
      return matching;
    }
    Path path = PathConverter.path(name);
    if (name.endsWith(SUFFIX) && Files.isRegularFile(path)) {
      return List.of(path);
    }
    List<String> names = all.stream().map(NotebookFiles::titleOf).toList();
    String hint = NearMisses.of(name, names);
    List<String> numbers =
        all.stream().map(one -> nameOf(one).replaceFirst("(\\d\\w?)-.*", "$1")).toList();
    throw new WrongInput("there is no notebook '" + name + "' in " + folder
        + (hint.isEmpty() ? "; there are " + numbers : hint));
  }

  private static boolean answersTo(Path notebook, String name) {
    String own = nameOf(notebook);
    Matcher number = NUMBER.matcher(name);
    Matcher numbered = NUMBERED.matcher(own);
    return own.equals(name)
        || titleOf(notebook).equals(name)
        || (own + SUFFIX).equals(name)
        || (number.matches()
            && numbered.matches()
            && Integer.parseInt(number.group(1)) == Integer.parseInt(numbered.group(1))
            && number.group(2).equalsIgnoreCase(numbered.group(2)));
  }

  /** Its name without the number. */
  private static String titleOf(Path notebook) {
    return nameOf(notebook).replaceFirst("^\\d+[a-z]?-", "");
  }

  private static boolean isTour(Path notebook) {
    return nameOf(notebook).equals(TOUR);
  }

  private List<Path> list() {
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    try (Stream<Path> files = Files.list(folder)) {
      return files
          .filter(file -> file.toString().endsWith(SUFFIX))
          .sorted(Comparator.comparing((Path file) -> !isTour(file)).thenComparing(file -> file))
          .toList();
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }
}
