import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import dev.understudy.projects.backups.BackupMessage;
import dev.understudy.projects.backups.BackupMessage.Change;
import dev.understudy.projects.backups.BackupMessage.Data;
import dev.understudy.projects.backups.BackupMessage.DeleteObject;
import dev.understudy.projects.backups.BackupMessage.Deleted;
import dev.understudy.projects.backups.BackupMessage.Fetched;
import dev.understudy.projects.backups.BackupMessage.GetObject;
import dev.understudy.projects.backups.BackupMessage.ListObjects;
import dev.understudy.projects.backups.BackupMessage.Listing;
import dev.understudy.projects.backups.BackupMessage.PutObject;
import dev.understudy.projects.backups.BackupMessage.Read;
import dev.understudy.projects.backups.BackupMessage.Recall;
import dev.understudy.projects.backups.BackupMessage.Rewind;
import dev.understudy.projects.backups.BackupMessage.Stored;
import dev.understudy.projects.backups.BackupMessage.Write;
import dev.understudy.projects.backups.BackupMessage.Written;

/** A key-value store that keeps its backups in a vault. README.md has the contract. */
public class BackedUpStore extends Node {
  @Override
  protected Handlers handlers() {
    return Handlers.of()
        .on(Write.class, (client, write) -> {})
        .on(Read.class, (client, read) -> {})
        .on(Recall.class, (client, recall) -> {})
        .on(Rewind.class, (client, rewind) -> {})
        // An answer of the vault arrives here if its ask has timed out.
        .answers(Stored.class, Fetched.class, Listing.class, Deleted.class);
  }
}
