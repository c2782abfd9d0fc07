package dev.understudy.raft;

/** The cluster or its state machine refused a request. It will not be applied later. */
public sealed class RefusedException extends RuntimeException
    permits MachineRefusedException, OverloadedException {
  private static final long serialVersionUID = 1;

  RefusedException(String reason) {
    super(reason);
  }

  RefusedException(String reason, Throwable cause) {
    super(reason, cause);
  }
}
