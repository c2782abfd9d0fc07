package dev.understudy.zoo;

import dev.understudy.chaos.Subject;
import dev.understudy.chaos.hunt.Exhibit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The broken twins of all {@link Lessons}. */
public final class Zoo {
  private Zoo() {}

  /** All broken twins, in the order of the modules. */
  public static List<Exhibit> all() {
    return Lessons.twins();
  }

  /**
   * The subjects of the twins with the correct classes, as far as no module provides them itself.
   */
  public static List<Subject> sound() {
    return Stream.of("storage", "stateless", "backup")
        .flatMap(name -> Lessons.named(name).subjects().stream())
        .toList();
  }

  /** The subject with a twin, by the name in a schedule file. */
  public static Optional<Subject> broken(String name) {
    return all().stream()
        .map(Exhibit::broken)
        .filter(subject -> subject.name().equals(name))
        .findFirst();
  }
}
