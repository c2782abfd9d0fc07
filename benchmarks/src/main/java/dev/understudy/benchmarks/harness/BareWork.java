package dev.understudy.benchmarks.harness;

import io.vertx.core.Vertx;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** What a write waits for, without replicas: two plain files, and timers for the distance. */
public final class BareWork implements AutoCloseable {
  private static final int PAGE_BYTES = 4 << 10;
  private static final int FILE_BYTES = 256 << 10;

  /** The steps of one operation. */
  public enum Steps {
    ONE_SYNC("one sync"),
    TWO_SYNCS("two syncs in a row"),
    ROUND_TRIP("the round trip"),
    SYNCS_AND_TRIP("two syncs + round trip");

    private final String words;

    Steps(String words) {
      this.words = words;
    }

    /** Their name in a table. */
    public String words() {
      return words;
    }
  }

  private final Scratch scratch = new Scratch();
  private final Vertx vertx = Vertx.vertx();
  private final FileChannel leader;
  private final FileChannel follower;
  private final ByteBuffer value;
  private final Duration oneWay;

  public BareWork(int bytes, Duration roundTrip) {
    Path folder = scratch.make();
    leader = open(folder.resolve("leader"));
    follower = open(folder.resolve("follower"));
    value = ByteBuffer.allocateDirect(bytes);
    while (value.hasRemaining()) {
      value.put((byte) value.position()); // a disk may skip zeros
    }
    oneWay = roundTrip.dividedBy(2);
  }

  /** Does the steps, and returns after the last one. */
  public void run(Steps steps) {
    switch (steps) {
      case ONE_SYNC -> sync(leader);
      case TWO_SYNCS -> {
        sync(leader);
        sync(follower);
      }
      case ROUND_TRIP -> {
        travel();
        travel();
      }
      case SYNCS_AND_TRIP -> {
        sync(leader);
        travel();
        sync(follower);
        travel();
      }
    }
  }

  /** Like our journal, the file has its size in advance, so that a sync writes only the data. */
  private static FileChannel open(Path path) {
    try {
      FileChannel file =
          FileChannel.open(path, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
      while (file.position() < FILE_BYTES) {
        file.write(ByteBuffer.allocate(PAGE_BYTES));
      }
      file.force(true);
      return file;
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  private void sync(FileChannel file) {
    try {
      if (file.position() + value.capacity() > FILE_BYTES) {
        file.position(0);
      }
      file.write(value.clear());
      file.force(false);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  /** A local cluster also delays a message with a timer. */
  private void travel() {
    CompletableFuture<Long> arrival = new CompletableFuture<>();
    vertx.setTimer(oneWay.toMillis(), arrival::complete);
    arrival.join();
  }

  @Override
  public void close() {
    vertx.close().await();
    try {
      leader.close();
      follower.close();
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
    scratch.remove();
  }
}
