package dev.understudy.cluster;

import java.util.List;

/**
 * Data that a node deleted and kept in a file on its disk for its operator. No node reads the file.
 *
 * @param file the name of the file
 * @param lines the records as lines of JSON, in the order in which they were deleted
 */
public record SetAside(String file, List<String> lines) {
  static final String ENDING = ".jsonl";

  public SetAside {
    lines = List.copyOf(lines);
  }

  /** Creates a file with this name for the records. */
  static SetAside of(String name, List<?> records, RecordCodec codec) {
    return new SetAside(
        name + ENDING,
        records.stream().map(record -> codec.encode(record).toString()).toList());
  }

  /** True if a file with this name holds data that was set aside. */
  static boolean isFile(String name) {
    return name.endsWith(ENDING);
  }

  /** The same content under another name, because this name is taken by a file with other lines. */
  SetAside renamed(int copy) {
    String name = file.substring(0, file.length() - ENDING.length());
    return new SetAside(name + "-" + copy + ENDING, lines);
  }

  /** The number of characters in the file. */
  long length() {
    return lines.stream().mapToLong(line -> line.length() + 1L).sum();
  }

  /** The content of the file. */
  String text() {
    return lines.isEmpty() ? "" : String.join("\n", lines) + "\n";
  }
}
