package dev.understudy.backup;

import java.util.List;

/**
 * The result of a restore.
 *
 * @param links the chain that was restored, the full link first
 * @param system the id of the store
 * @param reached the last commit that it contains
 * @param files the number of files that were written
 * @param bytes their total size
 */
public record Restored(List<Link> links, String system, Point reached, int files, long bytes) {

  /** Copies the list. */
  public Restored {
    links = List.copyOf(links);
  }
}
