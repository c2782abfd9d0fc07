package dev.understudy.service;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** Reads the classes of a learner's jar. */
final class JarClasses {
  private static final String END = ".class";

  private JarClasses() {}

  /** The classes by name, without copies of ours, which a merged jar has. */
  static Map<String, byte[]> in(List<Path> files) {
    if (files.size() > 1) {
      throw new IllegalArgumentException("give either one jar or .java files, but not " + files);
    }
    Map<String, byte[]> classes = new TreeMap<>();
    try (ZipFile jar = new ZipFile(files.getFirst().toFile())) {
      for (ZipEntry entry : Collections.list(jar.entries())) {
        String file = entry.getName();
        boolean isClass = file.endsWith(END) && !file.contains("-"); // not module-info or META-INF
        if (isClass && JarClasses.class.getResource("/" + file) == null) {
          try (InputStream in = jar.getInputStream(entry)) {
            String name = file.substring(0, file.length() - END.length()).replace('/', '.');
            classes.put(name, in.readAllBytes());
          }
        }
      }
    } catch (IOException unreadable) {
      throw new IllegalArgumentException(
          "cannot read the jar " + files.getFirst() + ": " + unreadable, unreadable);
    }
    return classes;
  }
}
