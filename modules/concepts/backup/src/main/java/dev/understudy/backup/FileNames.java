package dev.understudy.backup;

import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The names of the files in a target and in a store.
 *
 * <p>In a target, {@code <id>.json} is the manifest of a link, {@code <id>.verified.json} the
 * record of its restore, and {@code <id>.<file of the store>} a piece. An id has the form {@code
 * 000007-full}. Files with other names do not belong to the backups.
 */
final class FileNames {
  private static final String ID = "(\\d{6,12}-(?:full|incremental|log))";
  private static final Pattern MANIFEST = Pattern.compile(ID + "\\.json");
  private static final Pattern OF_A_LINK = Pattern.compile(ID + "\\.[A-Za-z0-9._-]+");
  private static final Pattern SNAPSHOT = Pattern.compile("snap-[0-7][0-9a-f]{15}\\.snap");
  private static final Pattern SEGMENT = Pattern.compile("wal-[0-7][0-9a-f]{15}\\.log");

  private FileNames() {}

  static String id(long number, Kind kind) {
    return String.format(Locale.ROOT, "%06d-%s", number, kind.word());
  }

  /** The number in an id, or in a name that begins with one. */
  static long number(String id) {
    return Long.parseLong(id, 0, id.indexOf('-'), 10);
  }

  static String manifest(String id) {
    return id + ".json";
  }

  static String verified(String id) {
    return id + ".verified.json";
  }

  static String piece(String id, String file) {
    return id + "." + file;
  }

  static boolean isManifest(String name) {
    return MANIFEST.matcher(name).matches();
  }

  /** The id of the link to which a file belongs, or null if it belongs to none. */
  static String owner(String name) {
    Matcher file = OF_A_LINK.matcher(name);
    return file.matches() ? file.group(1) : null;
  }

  // Every backup asks the next two about all files of a target, so they allocate nothing per name.

  /** The id of the newest link that has a manifest, or null if there is none. */
  static String newest(List<String> names, boolean mayBeLog) {
    Matcher manifest = MANIFEST.matcher("");
    String newest = null;
    for (String name : names) {
      if (manifest.reset(name).matches()
          && (mayBeLog || !name.endsWith("-log.json"))
          && (newest == null || number(name) >= number(newest))) {
        newest = name;
      }
    }
    return newest == null ? null : owner(newest);
  }

  /** True if each file of a link among these sorted names is finished, and has its manifest. */
  static boolean areAllFinished(List<String> names) {
    Matcher file = OF_A_LINK.matcher("");
    String previous = "";
    boolean hasManifest = true; // the link of the previous name
    for (String name : names) {
      if (file.reset(name).matches()) {
        int dot = file.end(1);
        boolean isSameLink = name.regionMatches(0, previous, 0, dot + 1);
        if (name.endsWith(DirectoryTarget.UNFINISHED) || (!isSameLink && !hasManifest)) {
          return false;
        }
        boolean isManifest = name.endsWith(".json") && name.lastIndexOf('.') == dot;
        hasManifest = isManifest || (isSameLink && hasManifest);
        previous = name;
      }
    }
    return hasManifest;
  }

  static boolean isSnapshot(String file) {
    return SNAPSHOT.matcher(file).matches();
  }

  static boolean isSegment(String file) {
    return SEGMENT.matcher(file).matches();
  }

  static long firstLsn(String segment) {
    return Long.parseLong(segment, 4, 20, 16);
  }
}
