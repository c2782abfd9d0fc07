package dev.understudy.coach;

import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Loads the classes of a folder from there, even if the class path also has a class with that name.
 * An editor or a build may have compiled an older version of the learner's file.
 */
final class OwnClasses extends URLClassLoader {
  private final Path folder;

  private OwnClasses(Path folder, URL url) {
    super(new URL[] {url}, OwnClasses.class.getClassLoader());
    this.folder = folder;
    setDefaultAssertionStatus(true); // as under Maven
  }

  static OwnClasses in(Path folder) {
    try {
      return new OwnClasses(folder, folder.toUri().toURL());
    } catch (MalformedURLException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  @Override
  protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
    synchronized (getClassLoadingLock(name)) {
      Class<?> loaded = findLoadedClass(name);
      if (loaded == null && Files.exists(folder.resolve(name.replace('.', '/') + ".class"))) {
        loaded = findClass(name);
      }
      return loaded != null ? loaded : super.loadClass(name, resolve);
    }
  }
}
