package dev.understudy.notebook.kernel;

import dev.understudy.http.Accounts;
import dev.understudy.notebook.CellEngine;
import dev.understudy.notebook.JavaRuntime;
import dev.understudy.notebook.NotebookException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.zeromq.SocketType;
import org.zeromq.ZContext;
import org.zeromq.ZMQ.Socket;
import org.zeromq.ZMQException;

/** A running kernel: five sockets, a thread for each, and one engine. */
public final class Kernel implements AutoCloseable {
  /** How long a thread of the kernel waits for work before it checks whether it should end. */
  static final int GLANCE_MILLIS = 200;

  private static final long GOODBYE_MILLIS = 1_000;

  private final ZContext context = new ZContext(1); // the guard relies on one I/O thread
  private final CountDownLatch shutdown = new CountDownLatch(1);
  private final List<Thread> threads = new ArrayList<>();
  private final ConnectionFile connection;
  private final CallerGuard guard;
  private final Wire wire;
  private final CompletableFuture<CellEngine> engine;
  private final Broadcast broadcast;
  private volatile boolean isClosing;

  private Kernel(ConnectionFile connection, Accounts accounts) {
    this.connection = connection;
    guard = new CallerGuard(accounts, System.err::println);
    wire = new Wire(connection.key());
    Message first = Message.unasked();
    broadcast = new Broadcast(wire, bind(SocketType.PUB, connection.iopubPort()), first);
    engine = new CompletableFuture<>();
  }

  /**
   * Binds the sockets and starts to serve, while the engine starts in parallel. It serves only the
   * {@linkplain Accounts#ofThisProcess accounts of this process}.
   *
   * @throws NotebookException if this Java cannot run cells or a port is taken
   */
  public static Kernel start(ConnectionFile connection) {
    return start(connection, Accounts.ofThisProcess());
  }

  static Kernel start(ConnectionFile connection, Accounts accounts) {
    JavaRuntime.requireJShell();
    Kernel kernel = new Kernel(connection, accounts);
    kernel.serve();
    return kernel;
  }

  private void serve() {
    Input input = new Input(wire, bind(SocketType.ROUTER, connection.stdinPort()));
    Socket shell = bind(SocketType.ROUTER, connection.shellPort());
    Socket control = bind(SocketType.ROUTER, connection.controlPort());
    Socket heartbeat = bind(SocketType.REP, connection.heartbeatPort());
    ControlRequests urgent = new ControlRequests(engine, shutdown);
    ShellRequests ordinary = new ShellRequests(wire, shell, broadcast, input, engine, urgent);
    start("kernel-engine", this::openEngine);
    start("kernel-iopub", () -> whileOpen(broadcast::sendOne));
    start("kernel-heartbeat", () -> whileOpen(() -> echo(heartbeat)));
    start("kernel-stdin", () -> whileOpen(input::serveOne));
    start(
        "kernel-control",
        () -> whileOpen(() -> wire.receive(control).ifPresent(request -> {
          broadcast.status(request, "busy");
          urgent.answer(request).ifPresent(reply -> wire.send(control, reply));
          broadcast.status(request, "idle");
          urgent.afterReply(request);
        })));
    start("kernel-shell", () -> whileOpen(() -> wire.receive(shell).ifPresent(ordinary::serve)));
  }

  private void openEngine() {
    try {
      engine.complete(CellEngine.open(broadcast));
    } catch (RuntimeException | Error failure) {
      engine.completeExceptionally(failure);
    }
  }

  private Socket bind(SocketType type, int port) {
    Socket socket = context.createSocket(type);
    socket.setLinger((int) GOODBYE_MILLIS);
    socket.setReceiveTimeOut(GLANCE_MILLIS);
    socket.setHWM(0); // no limit: without the message "idle" a front end blocks
    guard.protect(socket);
    try {
      socket.bind(connection.address(port));
    } catch (ZMQException failure) {
      context.close();
      throw new NotebookException(
          "Cannot listen on " + connection.address(port) + " (" + failure.getMessage()
              + "): restart the kernel",
          failure);
    }
    return socket;
  }

  private void start(String name, Runnable work) {
    Thread thread = new Thread(work, name);
    thread.setDaemon(true);
    threads.add(thread);
    thread.start();
  }

  private void whileOpen(Runnable step) {
    while (!isClosing) {
      try {
        step.run();
      } catch (RuntimeException | Error failure) {
        // a request that fails must not stop the kernel; stderr goes to the log of the server
        failure.printStackTrace();
      }
    }
  }

  private static void echo(Socket heartbeat) {
    byte[] beat = heartbeat.recv();
    if (beat != null) {
      heartbeat.send(beat);
    }
  }

  /** Waits until a client requests the shutdown. */
  public void awaitShutdown() throws InterruptedException {
    shutdown.await();
  }

  /** Stops serving, and interrupts a running cell. */
  @Override
  public void close() {
    isClosing = true;
    engine.thenAccept(ready -> {
      ready.interrupt();
      ready.close();
    });
    for (Thread thread : threads) {
      try {
        thread.join(GOODBYE_MILLIS);
      } catch (InterruptedException hurry) {
        Thread.currentThread().interrupt();
      }
    }
    boolean isMore = true;
    while (isMore) {
      isMore = broadcast.sendOne();
    }
    context.close();
  }
}
