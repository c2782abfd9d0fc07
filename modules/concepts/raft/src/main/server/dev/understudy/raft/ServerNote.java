package dev.understudy.raft;

/** Writes and reads those notes of a server that a chaos run counts. */
enum ServerNote {
  INSTALLS("installs a snapshot up to entry "),
  ADMITTED("is admitted by "),
  TAKES_OVER("takes over from ");

  private final String prefix;

  ServerNote(String prefix) {
    this.prefix = prefix;
  }

  /** The note that ends with this index or leader. */
  String with(Object detail) {
    return prefix + detail;
  }

  boolean is(String remark) {
    return remark.startsWith(prefix);
  }
}
