package dev.understudy.cluster.internal;

/** The client that reads a cluster for a backup. A live picture shows the backup in its place. */
public final class BackupClient {
  public static final String NAME = "backup-job";

  private BackupClient() {}
}
