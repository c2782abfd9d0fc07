package dev.understudy.storage.internal.disk;

import java.util.regex.Pattern;

/** Checks that a file name stays inside its folder on every file system. */
public final class FileNames {
  private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9._-]+");

  private FileNames() {}

  public static String checked(String name) {
    if (!PLAIN.matcher(name).matches() || name.equals(".") || name.equals("..")) {
      throw new IllegalArgumentException(
          "not a file name: \"" + name + "\"; use letters, digits, '.', '-' and '_' only");
    }
    return name;
  }
}
