package dev.understudy.lab.cli;

import dev.understudy.launch.internal.UserOptions;
import dev.understudy.notebook.JavaCommand;
import java.util.ArrayList;
import java.util.List;

/**
 * The Java that runs cells: the one that runs this program, with temporary files inside the
 * project.
 */
public final class LabJava {
  private LabJava() {}

  public static JavaCommand of(Project project) {
    JavaCommand own = JavaCommand.ofThisJvm();
    List<String> flags = new ArrayList<>(own.flags());
    flags.addAll(List.of(UserOptions.unlessSet(
        "-XX:-UsePerfData", // would be a file outside the project
        "-XX:+EnableDynamicAgentLoading", // or a world with sockets causes a warning
        "-Djava.io.tmpdir=" + project.privateFolder("tmp"))));
    return new JavaCommand(own.java(), own.classPath(), flags);
  }
}
