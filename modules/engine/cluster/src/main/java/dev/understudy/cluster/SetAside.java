package dev.understudy.cluster;

import java.util.List;

/**
 * Data that a node deleted and kept in a file on its disk for its operator. No node reads the file.
 *
 * @param file the name of the file
 * @param lines the records as lines of JSON, in the order in which they were deleted
 */
public record SetAside(String file, List<String> lines) {

  public SetAside {
    lines = List.copyOf(lines);
  }
}
