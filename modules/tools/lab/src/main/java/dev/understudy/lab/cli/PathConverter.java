package dev.understudy.lab.cli;

import dev.understudy.launch.UserShell;
import java.net.URI;
import java.nio.charset.Charset;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Converts the name of a file or folder, with a clear message for an invalid one. */
public final class PathConverter implements ITypeConverter<Path> {
  @Override
  public Path convert(String text) {
    try {
      return text.startsWith("file://") ? Path.of(URI.create(text)) : Path.of(text);
    } catch (IllegalArgumentException noName) {
      throw new TypeConversionException(complaint(text));
    }
  }

  /** A path as the argument of another JVM: a URI if its launcher would lose characters. */
  public static String forChild(Path path) {
    String name = path.toAbsolutePath().toString();
    Charset launcher = Charset.forName(System.getProperty("sun.jnu.encoding"));
    return launcher.newEncoder().canEncode(name) ? name : path.toUri().toASCIIString();
  }

  /**
   * The path with this name.
   *
   * @throws WrongInput if no file can have this name on this machine
   */
  public static Path path(String text) {
    try {
      return Path.of(text);
    } catch (InvalidPathException noName) {
      throw new WrongInput(complaint(text));
    }
  }

  private static String complaint(String text) {
    return "'" + text + "' cannot be the name of a file here: give another name"
        + (UserShell.here() == UserShell.POSIX ? ", or set LC_ALL to a locale with UTF-8" : "");
  }
}
