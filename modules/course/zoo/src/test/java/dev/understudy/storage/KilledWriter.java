package dev.understudy.storage;

import dev.understudy.zoo.storage.BufferedInTheProcess;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.nio.file.Path;

/**
 * A process that appends to a journal, with several records in flight, and prints the number of
 * each flushed record on its own line, until it is killed. It waits for a signal to begin.
 */
final class KilledWriter {
  /** Small segments, so that a kill can also hit the beginning of one. */
  static final WriteAheadLog.Options OPTIONS = new WriteAheadLog.Options(2000, 1000);

  private static final int UNDER_WAY = 8;

  private final WriteAheadLog log;

  private KilledWriter(WriteAheadLog log) {
    this.log = log;
  }

  /** Expects two arguments: the folder, and whether appends are buffered in the process. */
  public static void main(String[] arguments) throws IOException {
    Vertx vertx = Vertx.vertx();
    Disk real = new RealDisk(vertx, Path.of(arguments[0]));
    Disk disk = Boolean.parseBoolean(arguments[1]) ? new BufferedInTheProcess(real) : real;
    if (System.in.read() < 0) {
      Runtime.getRuntime().halt(0); // the parent process has ended
    }
    vertx.runOnContext(now -> WriteAheadLog.open(disk, OPTIONS)
        .onSuccess(recovered -> new KilledWriter(recovered.log()).begin())
        .onFailure(KilledWriter::fail));
  }

  /**
   * The record with this number. Its content is unique, and its length rarely equals that of
   * another one.
   */
  static Buffer record(long lsn) {
    return Buffer.buffer(("record " + lsn + " ").repeat(1 + (int) (lsn * 7 % 13)));
  }

  private void begin() {
    for (int i = 0; i < UNDER_WAY; i++) {
      next();
    }
  }

  private void next() {
    long lsn = log.append(record(log.lastLsn() + 1));
    log.flush()
        .onSuccess(done -> {
          System.out.println(lsn);
          if (System.out.checkError()) {
            Runtime.getRuntime().halt(0); // the parent process has ended, and cannot kill this one
          }
          next();
        })
        .onFailure(KilledWriter::fail);
  }

  private static void fail(Throwable cause) {
    cause.printStackTrace();
    Runtime.getRuntime().halt(1);
  }
}
