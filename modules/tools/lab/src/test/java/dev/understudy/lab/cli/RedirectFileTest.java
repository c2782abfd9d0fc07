package dev.understudy.lab.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

class RedirectFileTest {
  @Test
  @DisplayName(
      "A browser gets an address with a token only through a file that its user alone reads")
  @DisabledOnOs(OS.WINDOWS)
  void token() throws IOException {
    String argument = Browser.argumentFor(URI.create("http://127.0.0.1:1/a?token=hush&b#c"));
    Path file = Path.of(URI.create(argument));
    try {
      assertThat(argument).endsWith(".html").doesNotContain("hush");
      assertThat(file).content().contains("0; url=http://127.0.0.1:1/a?token=hush&amp;b#c\"");
      assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
          .isEqualTo("rw-------");
    } finally {
      Files.delete(file);
    }
  }

  @Test
  @DisplayName("An address without a query needs no file")
  void plain() throws IOException {
    String address = "http://127.0.0.1:1/#game=raft";
    assertThat(Browser.argumentFor(URI.create(address))).isEqualTo(address);
  }
}
