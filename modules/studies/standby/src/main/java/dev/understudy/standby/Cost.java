package dev.understudy.standby;

/**
 * What a standby costs in normal operation.
 *
 * @param machines the number of machines that always run, including the leader's but not the one
 *     that makes backups
 * @param bytesOfLogs the total size of the commands on the disks of all replicas
 * @param bytesOfBackups the size of the vault, and of the disk of the node that makes the backups
 * @param messagesPerWrite messages between these machines per acknowledged write: entries, their
 *     acknowledgements, heartbeats, and reads for backups
 * @param writeMillis the median duration of a write
 */
public record Cost(
    int machines,
    long bytesOfLogs,
    long bytesOfBackups,
    double messagesPerWrite,
    double writeMillis) {
  /** All bytes that are kept. */
  public long bytes() {
    return bytesOfLogs + bytesOfBackups;
  }
}
