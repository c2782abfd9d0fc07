package dev.understudy.notebook.kernel;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.TimeUnit;
import org.zeromq.ZMQ.Socket;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * {@code System.in} of cells. A read asks the front end for a line. If no front end can answer, the
 * stream is at its end.
 */
final class Input {
  private final Wire wire;
  private final Socket socket;
  private final BlockingQueue<Message> questions = new LinkedBlockingQueue<>();
  private final BlockingQueue<Answer> answers = new SynchronousQueue<>();
  private volatile Message request;

  private record Answer(Message question, String line) {}

  Input(Wire wire, Socket socket) {
    this.wire = wire;
    this.socket = socket;
    System.setIn(new Lines());
  }

  /** Assigns further reads to this request; null if its sender does not support input. */
  void readFor(Message next) {
    request = next;
  }

  /**
   * Forwards one input request or one answer, if there is any. Runs on the thread that owns the
   * socket.
   */
  void serveOne() {
    try {
      Message question = questions.poll(Kernel.GLANCE_MILLIS, TimeUnit.MILLISECONDS);
      if (question == null) {
        return;
      }
      forgetLateAnswers();
      wire.send(socket, question);
      while (isAsked(question)) {
        Optional<Message> answer = wire.receive(socket).filter(one -> answers(one, question));
        if (answer.isPresent()) {
          String line = answer.get().content().path("value").asString("") + "\n";
          pass(new Answer(question, line));
          return;
        }
      }
    } catch (InterruptedException end) {
      Thread.currentThread().interrupt();
    }
  }

  private boolean isAsked(Message question) {
    Message current = request;
    return current != null && question.parent().equals(current.header());
  }

  /** Passes the answer to the cell, which on a busy machine may not wait for it yet. */
  private void pass(Answer answer) throws InterruptedException {
    boolean isTaken = false;
    while (!isTaken && isAsked(answer.question())) {
      isTaken = answers.offer(answer, Kernel.GLANCE_MILLIS, TimeUnit.MILLISECONDS);
    }
  }

  /** Drops answers for a cell that was interrupted, so that the next one does not get them. */
  private void forgetLateAnswers() {
    socket.setReceiveTimeOut(0);
    while (wire.receive(socket).isPresent()) {
      // dropped
    }
    socket.setReceiveTimeOut(Kernel.GLANCE_MILLIS);
  }

  /**
   * True if this answers the input request. Some front ends do not say which request they answer.
   */
  private static boolean answers(Message answer, Message question) {
    String asked = answer.parent().path("msg_id").asString("");
    return asked.isEmpty() || asked.equals(question.header().path("msg_id").asString(""));
  }

  private final class Lines extends InputStream {
    private byte[] line = {};
    private int next;

    @Override
    public int read() throws IOException {
      if (next == line.length && !ask()) {
        return -1;
      }
      return line[next++] & 0xff;
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
      if (length == 0) {
        return 0;
      }
      if (next == line.length && !ask()) {
        return -1;
      }
      int count = Math.min(length, line.length - next);
      System.arraycopy(line, next, target, offset, count);
      next += count;
      return count;
    }

    @Override
    public int available() {
      return line.length - next;
    }

    private boolean ask() throws IOException {
      Message asking = request;
      if (asking == null) {
        return false;
      }
      Message question = asking.reply(
          "input_request",
          JsonNodeFactory.instance.objectNode().put("prompt", "").put("password", false));
      questions.add(question);
      try {
        Answer answer = answers.take();
        while (answer.question() != question) { // an answer for a cell that was interrupted
          answer = answers.take();
        }
        line = answer.line().getBytes(StandardCharsets.UTF_8);
        next = 0;
        return true;
      } catch (InterruptedException end) {
        request = null;
        throw new InterruptedIOException("the cell was interrupted while it waited for input");
      }
    }
  }
}
