package dev.understudy.cluster.internal.journal;

import dev.understudy.cluster.SetAside;
import dev.understudy.cluster.internal.codec.RecordSerializer;
import java.util.List;

/** The name and the text of the file in which data is {@link SetAside}. */
public final class AsideFormat {
  static final String ENDING = ".jsonl";

  private AsideFormat() {}

  /** Creates a file with this name for the records. */
  public static SetAside of(String name, List<?> records, RecordSerializer codec) {
    return new SetAside(
        name + ENDING,
        records.stream().map(record -> codec.encode(record).toString()).toList());
  }

  /** True if a file with this name holds data that was set aside. */
  static boolean isFile(String name) {
    return name.endsWith(ENDING);
  }

  /** The same content under another name, because this name is taken by a file with other lines. */
  static SetAside renamed(SetAside aside, int copy) {
    String name = aside.file().substring(0, aside.file().length() - ENDING.length());
    return new SetAside(name + "-" + copy + ENDING, aside.lines());
  }

  /** The number of characters in the file. */
  static long length(SetAside aside) {
    return aside.lines().stream().mapToLong(line -> line.length() + 1L).sum();
  }

  /** The content of the file. */
  public static String text(SetAside aside) {
    return aside.lines().isEmpty() ? "" : String.join("\n", aside.lines()) + "\n";
  }
}
