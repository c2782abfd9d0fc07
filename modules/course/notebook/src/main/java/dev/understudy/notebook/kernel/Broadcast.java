package dev.understudy.notebook.kernel;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.understudy.notebook.OutputListener;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.zeromq.ZMQ.Socket;

/**
 * The iopub channel, which all clients receive. Any thread may publish; a single thread sends the
 * messages in this order.
 */
final class Broadcast implements OutputListener {
  /**
   * The limit for the output of a cell, so that an endless loop that prints does not fill the
   * memory.
   */
  private static final int MOST_CHARACTERS = 50_000_000;

  private final BlockingQueue<Message> queue = new LinkedBlockingQueue<>();
  private final Wire wire;
  private final Socket socket;
  private Message request;
  private int characters;

  Broadcast(Wire wire, Socket socket, Message first) {
    this.wire = wire;
    this.socket = socket;
    this.request = first;
  }

  /** Assigns all further output to this request, even after the request was answered. */
  synchronized void printFor(Message next) {
    request = next;
    characters = 0;
  }

  /** Sends a message about a request to all clients. */
  void publish(Message about, String type, ObjectNode content) {
    queue.add(about.broadcast(type, content));
  }

  /** Reports that the kernel is {@code busy} with a request, or {@code idle} again. */
  void status(Message about, String state) {
    publish(about, "status", JsonNodeFactory.instance.objectNode().put("execution_state", state));
  }

  @Override
  public synchronized void onText(Source source, String text) {
    if (characters > MOST_CHARACTERS) {
      return;
    }
    characters += text.length();
    String kept =
        characters > MOST_CHARACTERS ? text + "\n… the rest of the output is not shown\n" : text;
    publish(
        request,
        "stream",
        JsonNodeFactory.instance.objectNode().put("name", source.jupyterName()).put("text", kept));
  }

  /**
   * Waits a moment for a message and sends it. Returns true if there was one. Runs on the thread
   * that owns the socket.
   */
  boolean sendOne() {
    try {
      Message next = queue.poll(Kernel.GLANCE_MILLIS, TimeUnit.MILLISECONDS);
      if (next != null) {
        wire.send(socket, next);
      }
      return next != null;
    } catch (InterruptedException end) {
      Thread.currentThread().interrupt();
      return false;
    }
  }
}
