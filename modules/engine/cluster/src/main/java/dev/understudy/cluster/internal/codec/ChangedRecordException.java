package dev.understudy.cluster.internal.codec;

/** Refuses a record that would not come back as it is. */
final class ChangedRecordException extends IllegalArgumentException {
  private static final long serialVersionUID = 1;

  /** It has a cause, unlike the refusal of a record that is only too long. */
  ChangedRecordException(String refusal, String reason) {
    super(refusal + ": " + reason, new IllegalStateException(reason));
  }
}
