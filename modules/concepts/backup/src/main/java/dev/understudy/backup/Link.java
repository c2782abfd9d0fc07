package dev.understudy.backup;

/**
 * A link of a chain: one full, incremental or log backup in a target.
 *
 * @param manifest its manifest
 * @param sha256 the hash of the manifest as it is stored
 */
public record Link(Manifest manifest, String sha256) {

  /** Its name in the target. */
  public String id() {
    return manifest.id();
  }
}
