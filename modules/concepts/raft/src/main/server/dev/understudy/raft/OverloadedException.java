package dev.understudy.raft;

/**
 * The command was never sent, because too many were waiting or it has waited too long. It is safe to
 * submit it again later. A web server answers 503.
 */
public final class OverloadedException extends RefusedException {
  private static final long serialVersionUID = 1;

  OverloadedException(String reason) {
    super(reason);
  }
}
