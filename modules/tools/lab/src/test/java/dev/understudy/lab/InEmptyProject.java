package dev.understudy.lab;

import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Gives each test of a command a new folder, and the command line with that folder as project. */
public abstract class InEmptyProject {
  protected Path folder;
  protected CommandLineOnTrial lab;

  @BeforeEach
  protected final void createProject(@TempDir Path temporary) {
    folder = temporary;
    lab = new CommandLineOnTrial(temporary);
  }
}
