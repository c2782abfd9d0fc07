package dev.understudy.lab.store;

import dev.understudy.lab.cli.Console;
import dev.understudy.lab.cli.Exit;
import dev.understudy.lab.cli.Interruption;
import dev.understudy.lab.cli.Stoppable;
import dev.understudy.lab.cli.WrongInput;
import dev.understudy.launch.TemporaryFiles;
import dev.understudy.store.StoreAccess;
import dev.understudy.store.StoreServer;
import java.io.IOException;
import java.nio.file.Path;
import tools.jackson.databind.node.ObjectNode;

/** Calls a store for a command: Ctrl-C stops the call, and a full heap ends the process. */
record StoreCalls(Console console, Interruption interruption) {
  /** One request to a store. */
  interface Request {
    ObjectNode send(StoreAccess store) throws InterruptedException;
  }

  /** What a command does while it serves a store. */
  interface Serving {
    void run(StoreServer server, Stoppable stoppable) throws InterruptedException;
  }

  /** What a command does with a cluster, in a temporary folder. Returns the exit code. */
  interface ClusterWork {
    int run(Path scratch) throws IOException, InterruptedException;
  }

  /** Does the work, and deletes the folder however it ends. */
  int withCluster(Path scratch, ClusterWork work) throws IOException, InterruptedException {
    try (Stoppable stoppable = new Stoppable(interruption, Thread.currentThread()::interrupt)) {
      try {
        return work.run(scratch);
      } catch (IllegalArgumentException refused) {
        throw new WrongInput(refused.getMessage());
      } catch (IllegalStateException failed) {
        stoppable.throwIfStopped(console);
        console.tell("lab: " + failed.getMessage());
        return Exit.DOES_NOT_HOLD;
      } finally {
        TemporaryFiles.delete(scratch);
      }
    }
  }

  ObjectNode ask(Path data, String purpose, Request request) throws InterruptedException {
    StoreAccess store = new StoreAccess(data, purpose, console::tell);
    HeapWatch heap = HeapWatch.start(console);
    try (heap;
        Stoppable stoppable = new Stoppable(interruption, store::cancel)) {
      try {
        return request.send(store);
      } catch (RuntimeException failure) {
        stoppable.throwIfStopped(console);
        throw failure;
      }
    }
  }

  /** Serves a store until the work is done, and returns the exit code. */
  int serve(Path data, StoreServer.Options options, Serving work) throws InterruptedException {
    HeapWatch heap = HeapWatch.start(console);
    try (heap;
        Stoppable stoppable = new Stoppable(interruption);
        StoreServer server = StoreServer.start(data, options, console::tell)) {
      work.run(server, stoppable);
      return stoppable.exit(true);
    }
  }
}
