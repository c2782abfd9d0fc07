package dev.understudy.lab;

import dev.understudy.editor.EditorServer;
import dev.understudy.lab.cli.Browser;
import dev.understudy.lab.cli.Console;
import dev.understudy.lab.cli.Interruption;
import dev.understudy.lab.cli.Ports;
import dev.understudy.lab.cli.Stoppable;
import dev.understudy.lab.cli.WrongInput;
import java.io.UncheckedIOException;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Opens several editors of one text, with a switch that cuts the network between them. */
@Command(
    name = "text",
    description = {
      "Opens editors of one text side by side in the browser, each on its own replica.",
      "",
      "Cut the network between them, type on both sides, and heal it: the texts merge. The text is"
          + " kept in memory: closing the page or Ctrl-C ends the program."
    },
    footer = {"", "Exit code: 0 the page was closed, 2 wrong usage, 130 interrupted."})
final class TextCommand implements Callable<Integer> {
  @Option(
      names = "--editors",
      paramLabel = "N",
      defaultValue = "2",
      description = "how many editors; ${DEFAULT-VALUE} unless given")
  private int editors;

  @Option(
      names = "--port",
      paramLabel = "P",
      defaultValue = "0",
      description = "listen at this port; at a free one unless given")
  private int port;

  @Option(names = "--no-browser", description = "only print the address")
  private boolean noBrowser;

  private final Console console;
  private final Interruption interruption;

  TextCommand(Console console, Interruption interruption) {
    this.console = console;
    this.interruption = interruption;
  }

  @Override
  public Integer call() throws InterruptedException {
    int most = EditorServer.NAMES.size();
    WrongInput.checkRange("--editors", editors, 2, most);
    Ports.choose(port);
    CountDownLatch ended = new CountDownLatch(1);
    try (Stoppable stoppable = new Stoppable(interruption, ended::countDown);
        EditorServer server = open()) {
      console.answer(server.address().toString());
      console.tell("text: closing the page or Ctrl-C ends it");
      if (!noBrowser) {
        Browser.open(server.address());
      }
      server.abandoned().onSuccess(v -> ended.countDown());
      ended.await();
      return stoppable.exit(true);
    }
  }

  private EditorServer open() {
    try {
      return EditorServer.open(editors, port);
    } catch (UncheckedIOException taken) { // since it was checked
      throw new WrongInput(taken.getMessage());
    }
  }
}
