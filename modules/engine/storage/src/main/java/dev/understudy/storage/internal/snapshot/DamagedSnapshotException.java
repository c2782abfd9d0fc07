package dev.understudy.storage.internal.snapshot;

/** A snapshot is damaged or incomplete, so another one or the whole journal must be used. */
final class DamagedSnapshotException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  DamagedSnapshotException(String file, String found) {
    super("%s is damaged: %s".formatted(file, found));
  }
}
