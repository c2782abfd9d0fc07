package dev.understudy.store;

import dev.understudy.backup.RefusedBackupException;
import dev.understudy.storage.CorruptJournalException;
import dev.understudy.storage.CorruptStoreException;
import dev.understudy.storage.DiskFullException;
import dev.understudy.storage.SyncFailedException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.util.Optional;

/** A store has refused a request, or has failed. The message is one line and says what to do. */
public final class StoreException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final boolean isRefusal;

  private StoreException(String message, boolean isRefusal) {
    super(message);
    this.isRefusal = isRefusal;
  }

  static StoreException refused(String message) {
    return new StoreException(message, true);
  }

  static StoreException broken(String message) {
    return new StoreException(message, false);
  }

  /** True if the request was wrong; false if the store, its disk or its process has failed. */
  public boolean isRefusal() {
    return isRefusal;
  }

  /** Explains a failure of a store, a backup or a file; empty if it is an error of the program. */
  public static Optional<StoreException> of(Throwable failure) {
    if (failure instanceof StoreException known) {
      return Optional.of(known);
    }
    if (failure instanceof RefusedBackupException refused) {
      return Optional.of(
          refused.isDamage() ? broken(failure.getMessage()) : refused(failure.getMessage()));
    }
    if (failure instanceof CorruptJournalException
        || failure instanceof CorruptStoreException
        || failure instanceof DiskFullException
        || failure instanceof SyncFailedException) {
      return Optional.of(broken(failure.getMessage()));
    }
    Throwable inner = failure instanceof UncheckedIOException ? failure.getCause() : failure;
    if (inner instanceof FileSystemException cause) {
      return Optional.of(refused("cannot use " + cause.getFile() + ": " + why(cause)));
    }
    return Optional.empty();
  }

  private static String why(FileSystemException cause) {
    return cause instanceof AccessDeniedException
        ? "this user may not; give a place of your own"
        : cause.getReason() == null
            ? cause.getClass().getSimpleName().replace("Exception", "")
            : cause.getReason();
  }
}
