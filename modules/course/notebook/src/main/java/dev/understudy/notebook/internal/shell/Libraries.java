package dev.understudy.notebook.internal.shell;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;
import jdk.jshell.JShell;

/** The classes of the JDK and the class path as JShell's compiler sees them. Some can be hidden. */
public final class Libraries {
  private volatile List<String> hidden = List.of(); // simple names

  /** For {@link JShell.Builder#fileManager}. */
  public StandardJavaFileManager filter(StandardJavaFileManager all) {
    return new Filter(all);
  }

  /** Does the work as if no library had a class with one of these simple names. */
  <T> T without(List<String> names, JShell shell, Supplier<T> work) {
    hidden = names;
    renewCompiler(shell);
    try {
      return work.get();
    } finally {
      hidden = List.of();
      renewCompiler(shell);
    }
  }

  /** JShell keeps its compiler, with all that it has read, until the class path changes. */
  static void renewCompiler(JShell shell) {
    shell.addToClasspath(System.getProperty("java.class.path"));
  }

  private final class Filter extends ForwardingJavaFileManager<StandardJavaFileManager>
      implements StandardJavaFileManager {
    Filter(StandardJavaFileManager all) {
      super(all);
    }

    @Override
    public Iterable<JavaFileObject> list(
        Location place, String packageName, Set<JavaFileObject.Kind> kinds, boolean recurses)
        throws IOException {
      List<JavaFileObject> files = new ArrayList<>();
      for (JavaFileObject file : super.list(place, packageName, kinds, recurses)) {
        if (file.getKind() == JavaFileObject.Kind.SOURCE) {
          continue; // a jar may have it next to its class, and the compiler would prefer it if
          // newer
        }
        if (hidden.isEmpty()
            || !hidden.contains(inferBinaryName(place, file).replaceFirst(".*[.$]", ""))) {
          files.add(file);
        }
      }
      return files;
    }

    @Override
    public Iterable<? extends JavaFileObject> getJavaFileObjects(File... files) {
      return fileManager.getJavaFileObjects(files);
    }

    @Override
    public Iterable<? extends JavaFileObject> getJavaFileObjects(String... names) {
      return fileManager.getJavaFileObjects(names);
    }

    @Override
    public Iterable<? extends JavaFileObject> getJavaFileObjectsFromFiles(
        Iterable<? extends File> files) {
      return fileManager.getJavaFileObjectsFromFiles(files);
    }

    @Override
    public Iterable<? extends JavaFileObject> getJavaFileObjectsFromStrings(
        Iterable<String> names) {
      return fileManager.getJavaFileObjectsFromStrings(names);
    }

    @Override
    public void setLocation(Location place, Iterable<? extends File> files) throws IOException {
      fileManager.setLocation(place, files);
    }

    @Override
    public Iterable<? extends File> getLocation(Location place) {
      return fileManager.getLocation(place);
    }

    @Override
    public Iterable<? extends Path> getLocationAsPaths(Location place) {
      return fileManager.getLocationAsPaths(place);
    }
  }
}
