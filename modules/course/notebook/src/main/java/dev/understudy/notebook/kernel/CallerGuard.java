package dev.understudy.notebook.kernel;

import dev.understudy.http.Accounts;
import dev.understudy.http.Accounts.Caller;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.zeromq.ZEvent;
import org.zeromq.ZMQ;

/**
 * Ends the connections of other accounts. Jupyter's key only signs messages, so any subscriber could
 * read them.
 *
 * <p>JeroMQ calls this on its I/O thread when it has accepted a connection. The context has only that
 * thread, so nothing is read or sent before the check has ended.
 */
final class CallerGuard implements ZEvent.ZEventConsummer {
  private final Accounts accounts;
  private final Consumer<String> log;
  private final Set<String> logged = ConcurrentHashMap.newKeySet(); // a client retries indefinitely

  CallerGuard(Accounts accounts, Consumer<String> log) {
    this.accounts = accounts;
    this.log = log;
  }

  /** Call this before the socket is bound. */
  void protect(ZMQ.Socket socket) {
    socket.setEventHook(this, ZMQ.EVENT_ACCEPTED);
  }

  @Override
  public void consume(ZEvent accepted) {
    SocketChannel channel = accepted.getValue();
    try {
      Caller caller = accounts
          .callerAt((InetSocketAddress) channel.getRemoteAddress(), (InetSocketAddress)
              channel.getLocalAddress())
          .toCompletableFuture()
          .join();
      if (!caller.isAllowed()) {
        refuse(channel, caller.refusal());
      }
    } catch (IOException | CompletionException failed) {
      refuse(channel, "cannot tell who calls: " + failed.getClass().getName());
    }
  }

  /** JeroMQ still owns the channel, and closes it when it reads the end of the stream. */
  private void refuse(SocketChannel channel, String reason) {
    if (logged.add(reason)) {
      log.accept("The kernel refused a connection: " + reason);
    }
    try {
      channel.shutdownInput();
      channel.shutdownOutput();
    } catch (IOException _) {
      // the caller has hung up
    }
  }
}
