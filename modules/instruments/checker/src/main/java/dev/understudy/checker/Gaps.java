package dev.understudy.checker;

/**
 * The calls that a {@link History} lacks.
 *
 * @param atBeginning the oldest were forgotten, so nothing can be said
 * @param atEnd the newest were dropped, so only a violation is certain
 */
record Gaps(boolean atBeginning, boolean atEnd) {
  static final Gaps NONE = new Gaps(false, false);
}
