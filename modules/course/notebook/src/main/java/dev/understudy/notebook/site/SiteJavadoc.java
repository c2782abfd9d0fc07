package dev.understudy.notebook.site;

import dev.understudy.launch.TemporaryFiles;
import dev.understudy.notebook.NotebookException;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import javax.tools.DocumentationTool;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/** Runs the JDK's javadoc on the sources in our jars, which an archive has too. */
public final class SiteJavadoc {
  static final String FOLDER = "javadoc/";

  private static final String OPTIONS = "-quiet -public -notimestamp -nohelp -notree -Xdoclint:none"
      + " --no-platform-links -docencoding UTF-8 -windowtitle Understudy -doctitle Understudy";

  private SiteJavadoc() {}

  /**
   * The pages for these jars, by their path in the site.
   *
   * @throws NotebookException if this Java has no javadoc, or if that fails
   */
  public static Map<String, byte[]> of(List<Path> jars) throws IOException {
    Path folder = Files.createTempDirectory("javadoc");
    List<FileSystem> opened = new ArrayList<>();
    try {
      List<Path> sources = new ArrayList<>();
      for (Path jar : jars) {
        FileSystem content = FileSystems.newFileSystem(jar);
        opened.add(content);
        sources.addAll(filesIn(content.getPath("META-INF/sources")));
      }
      run(sources.stream().filter(file -> file.toString().endsWith(".java")).toList(), folder);
      Map<String, byte[]> pages = new TreeMap<>();
      for (Path file : filesIn(folder)) {
        String name = folder.relativize(file).toString().replace('\\', '/');
        pages.put(FOLDER + name, Files.readAllBytes(file));
      }
      return pages;
    } finally {
      TemporaryFiles.delete(folder);
      for (FileSystem content : opened) {
        content.close();
      }
    }
  }

  private static void run(List<Path> sources, Path folder) throws IOException {
    DocumentationTool tool = ToolProvider.getSystemDocumentationTool();
    if (tool == null) {
      throw new NotebookException("this Java has no javadoc: use a JDK, or give --no-javadoc");
    }
    StringWriter said = new StringWriter();
    try (StandardJavaFileManager files =
        tool.getStandardFileManager(null, Locale.ROOT, StandardCharsets.UTF_8)) {
      files.setLocationFromPaths(DocumentationTool.Location.DOCUMENTATION_OUTPUT, List.of(folder));
      List<String> options = List.of(OPTIONS.split(" ", -1));
      var task = tool.getTask(
          said, files, null, null, options, files.getJavaFileObjectsFromPaths(sources));
      task.setLocale(Locale.ROOT);
      if (!task.call()) {
        throw new NotebookException(
            "javadoc failed; --no-javadoc leaves it out. It said:\n" + said);
      }
    }
  }

  private static List<Path> filesIn(Path folder) throws IOException {
    try (Stream<Path> walk = Files.walk(folder)) {
      return walk.filter(Files::isRegularFile).sorted().toList();
    }
  }
}
