package dev.understudy.lab.notebooks;

import dev.understudy.lab.cli.Console;
import dev.understudy.lab.cli.Exit;
import dev.understudy.lab.cli.LabJava;
import dev.understudy.lab.cli.Project;
import dev.understudy.notebook.JavaCommand;
import dev.understudy.notebook.JavaRuntime;
import dev.understudy.notebook.kernel.KernelSpec;
import dev.understudy.notebook.kernel.OtherKernel;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Registers the kernel for editors that start kernels themselves. */
@Command(
    name = "kernelspec",
    description = "Registers our Java kernel with Jupyter and editors, or sets up IJava or JJava.")
public final class KernelspecCommand {
  private final Project project;
  private final Console console;

  public KernelspecCommand(Project project, Console console) {
    this.project = project;
    this.console = console;
  }

  /** Writes the kernelspec. */
  @Command(
      name = "install",
      description = {
        "Writes the kernelspec, with the paths of this project and of this Java.",
        "Without an option: to .lab/jupyter, for programs whose JUPYTER_PATH names that folder."
      })
  public static final class Install implements Callable<Integer> {
    @ArgGroup
    private final Place place = new Place();

    private final KernelspecCommand parent;

    public Install(KernelspecCommand parent) {
      this.parent = parent;
    }

    @Override
    public Integer call() {
      JavaRuntime.requireJShell();
      Path data = place.folder(parent.project);
      boolean isShared = place.user || place.sysPrefix != null;
      Path folder =
          isShared ? parent.spec().installBesideOthers(data) : parent.spec().install(data);
      if (!folder.endsWith(KernelSpec.NAME)) {
        parent.console.tell("another kernel is called java, and stays: choose \"Java (Understudy)\""
            + " in the menu of kernels, or see ./lab kernelspec setup --help");
      }
      parent.console.answer(folder.toString());
      return Exit.HOLDS;
    }
  }

  @Command(
      name = "setup",
      description = "Sets up an installed IJava or JJava for the notebooks: adds our class path and"
          + " a start-up script to its kernel.json, and keeps a copy of that file.")
  int setUp(
      @Parameters(
              paramLabel = "DIR",
              description = "its folder, as 'jupyter kernelspec list' prints it")
          Path folder) {
    OtherKernel.setUp(folder, LabJava.of(project).classPath(), project.privateFolder("jshell"));
    console.answer("set up " + folder + "; restart the kernel. To undo it, rename "
        + OtherKernel.ORIGINAL + " to kernel.json");
    return Exit.HOLDS;
  }

  /** The folder; at most one option may be given. */
  static final class Place {
    @Option(names = "--user", description = "for you, in your home folder")
    private boolean user;

    @Option(
        names = "--sys-prefix",
        paramLabel = "DIR",
        description = "in the Python environment in this folder")
    private Path sysPrefix;

    @Option(names = "--to", paramLabel = "DIR", description = "in kernels/java below this folder")
    private Path to;

    private Path folder(Project project) {
      if (user) {
        return KernelSpec.userFolder();
      }
      if (sysPrefix != null) {
        return sysPrefix.resolve("share").resolve("jupyter");
      }
      return to != null ? to : project.privateFolder("jupyter");
    }
  }

  /** Selects no collector: the JVM options with which Jupyter will start it may select another. */
  private KernelSpec spec() {
    JavaCommand own = LabJava.of(project);
    List<String> flags =
        own.flags().stream().filter(flag -> !flag.endsWith("SerialGC")).toList();
    return new KernelSpec(new JavaCommand(own.java(), own.classPath(), flags));
  }
}
