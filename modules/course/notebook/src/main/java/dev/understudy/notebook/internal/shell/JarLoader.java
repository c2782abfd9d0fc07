package dev.understudy.notebook.internal.shell;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.HashMap;
import java.util.Map;
import java.util.zip.ZipFile;

/** Loads the classes of the jars that a notebook has named. The course's own classes come first. */
public final class JarLoader extends URLClassLoader {
  private final Map<Path, FileTime> added = new HashMap<>(); // with the time of the last change

  public JarLoader(ClassLoader parent) {
    super(new URL[0], parent);
    setDefaultAssertionStatus(true);
  }

  /**
   * Adds a jar, and returns false if it has it already.
   *
   * @throws IOException if it is no jar, or has changed since it was added
   */
  boolean add(Path jar) throws IOException {
    FileTime changed = Files.getLastModifiedTime(jar);
    if (added.containsKey(jar)) {
      if (!added.get(jar).equals(changed)) {
        throw new IOException("it has changed since it was loaded, so restart the kernel");
      }
      return false;
    }
    new ZipFile(jar.toFile()).close(); // a loader would skip a damaged file without a word
    added.put(jar, changed);
    addURL(jar.toUri().toURL());
    return true;
  }
}
