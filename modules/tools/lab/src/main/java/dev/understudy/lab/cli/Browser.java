package dev.understudy.lab.cli;

import dev.understudy.launch.PrivateFiles;
import dev.understudy.launch.Program;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The user's browser, if there is a screen. */
public final class Browser {
  private static final String REDIRECT = """
      <!DOCTYPE html>
      <meta charset="utf-8">
      <meta http-equiv="refresh" content="0; url=ADDRESS">
      <title>Understudy</title>
      <a href="ADDRESS">Open Understudy</a>
      """;

  private Browser() {}

  /** Opens a page if possible. Otherwise does nothing, because the address has been printed. */
  public static void open(URI address) {
    for (List<String> command : commands()) {
      try {
        Program.of(command).with(argumentFor(address)).silent().start();
        return;
      } catch (IOException notThere) {
        continue;
      }
    }
  }

  /**
   * Every user can read a command line, and a query may have a token. So such an address goes into a
   * private file that redirects to it. {@code ./lab} clears its temporary files after a day.
   */
  static String argumentFor(URI address) throws IOException {
    if (address.getRawQuery() == null) {
      return address.toString();
    }
    Path file = Files.createTempFile("open-", ".html");
    PrivateFiles.replaceSecret(
        file, REDIRECT.replace("ADDRESS", address.toASCIIString().replace("&", "&amp;")));
    return file.toUri().toString();
  }

  private static List<List<String>> commands() {
    String system = System.getProperty("os.name");
    if (system.startsWith("Windows")) {
      return List.of(List.of("rundll32", "url.dll,FileProtocolHandler"));
    }
    if (system.startsWith("Mac")) {
      return List.of(List.of("open"));
    }
    boolean hasScreen =
        System.getenv("DISPLAY") != null || System.getenv("WAYLAND_DISPLAY") != null;
    // In a separate session, so that Ctrl-C does not end the browser as well.
    return hasScreen
        ? List.of(List.of("setsid", "-f", "xdg-open"), List.of("xdg-open"))
        : List.of();
  }
}
