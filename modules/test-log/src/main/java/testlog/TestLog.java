package testlog;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.PrintStream;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * Sends the JVM's log to a file, because many tests provoke warnings on purpose. When a test fails,
 * this prints what was logged while it ran: on any thread, and so also by tests next to it.
 */
public final class TestLog extends Handler implements TestExecutionListener {
  private final RandomAccessFile file; // an interrupted thread would close a channel
  private final PrintStream console;
  private final Map<TestIdentifier, Long> startOffsets = new HashMap<>();
  private long length;

  /** For Surefire, which runs a module's tests in its folder. */
  public TestLog() throws IOException {
    this(Logger.getLogger(""), Path.of("target", "tests.log"), System.err);
  }

  TestLog(Logger logger, Path path, PrintStream console) throws IOException {
    this.console = console;
    file = new RandomAccessFile(path.toFile(), "rw");
    file.setLength(0);
    for (Handler other : logger.getHandlers()) {
      logger.removeHandler(other);
    }
    logger.addHandler(this);
  }

  @Override
  public void publish(LogRecord entry) {
    append(new SimpleFormatter().format(entry).getBytes(UTF_8));
  }

  private synchronized void append(byte[] text) {
    try {
      file.write(text);
      length += text.length;
    } catch (IOException unwritable) {
      console.print(new String(text, UTF_8));
    }
  }

  @Override
  public synchronized void executionStarted(TestIdentifier test) {
    startOffsets.put(test, length);
  }

  @Override
  public synchronized void executionFinished(TestIdentifier test, TestExecutionResult result) {
    long start = startOffsets.remove(test);
    if (result.getStatus() == TestExecutionResult.Status.FAILED && start < length) {
      console.printf("Logged during \"%s\":%n%s", test.getDisplayName(), textFrom(start));
    }
  }

  private String textFrom(long start) {
    try {
      byte[] text = new byte[Math.toIntExact(length - start)];
      file.seek(start);
      file.readFully(text);
      return new String(text, UTF_8);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  @Override
  public void flush() {} // nothing is buffered

  @Override
  public synchronized void close() {
    try {
      file.close();
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }
}
