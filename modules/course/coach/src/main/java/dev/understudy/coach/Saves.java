package dev.understudy.coach;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Waits until the text of a file changes. It compares the text itself, because editors save in
 * different ways: some write to the file, others replace it. Notifications of the file system only
 * make it look sooner.
 */
public final class Saves implements AutoCloseable {
  private static final long LOOK_AGAIN_MILLIS = 250;
  private static final long SETTLE_MILLIS = 30;

  private final Path file;
  private final Optional<Path> foundation;
  private final WatchService notices;
  private String last;
  private Optional<String> lastFoundation = Optional.empty();

  private Saves(Path file, Optional<Path> foundation, WatchService notices) {
    this.file = file;
    this.foundation = foundation;
    this.notices = notices;
  }

  /** Begins to watch a file, whose folder must exist. */
  public static Saves of(Path file) {
    return of(file, Optional.empty());
  }

  /** Begins to watch the learner's file. A change of the file that it builds on counts as a save. */
  public static Saves of(Exercise exercise) {
    return of(
        exercise.learnersFile(),
        exercise.foundation().map(earlier -> earlier.exercise().learnersFile()));
  }

  private static Saves of(Path file, Optional<Path> foundation) {
    try {
      WatchService notices = FileSystems.getDefault().newWatchService();
      Path folder = file.toAbsolutePath().getParent();
      folder.register(
          notices,
          StandardWatchEventKinds.ENTRY_CREATE,
          StandardWatchEventKinds.ENTRY_MODIFY,
          StandardWatchEventKinds.ENTRY_DELETE);
      return new Saves(file, foundation, notices);
    } catch (IOException failure) {
      throw new ExerciseException("cannot watch the folder of " + file + ": it must be there");
    }
  }

  /**
   * Waits for the next text. The first call returns the current one, and waits if there is no file.
   */
  public String next() throws InterruptedException {
    while (true) {
      String text = read(file);
      Optional<String> below = foundation.map(Saves::read);
      if (text != null && !(text.equals(last) && below.equals(lastFoundation))) {
        String settled = settled(text);
        if (settled != null) {
          last = settled;
          lastFoundation = below;
          return settled;
        }
      }
      WatchKey notice = notices.poll(LOOK_AGAIN_MILLIS, TimeUnit.MILLISECONDS);
      if (notice != null) {
        notice.pollEvents();
        notice.reset();
      }
    }
  }

  /** Waits until the text no longer changes, because an editor may still be writing it. */
  private String settled(String text) throws InterruptedException {
    TimeUnit.MILLISECONDS.sleep(SETTLE_MILLIS);
    String again = read(file);
    return text.equals(again) ? text : null;
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException notThereOrNoText) {
      return null;
    }
  }

  @Override
  public void close() {
    try {
      notices.close();
    } catch (IOException failure) {
      throw new IllegalStateException(failure);
    }
  }
}
