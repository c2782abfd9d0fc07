package dev.understudy.zoo.backup;

import dev.understudy.backup.BackupTwin;
import dev.understudy.backup.Contents;
import dev.understudy.backup.Goal;
import dev.understudy.backup.Link;
import dev.understudy.backup.Verified;
import dev.understudy.storage.Disk;
import dev.understudy.storage.Hold;
import io.vertx.core.Future;
import java.time.Clock;
import java.util.List;
import java.util.function.Supplier;

/** The broken twins of backups. Each omits the rule behind one promise. */
public final class BackupTwins {
  private BackupTwins() {}

  /** Breaks B1: checks the newest link of a chain, but does not restore it. */
  public static final class LastLinkForgotten implements BackupTwin {
    @Override
    public List<Link> replayed(List<Link> chain) {
      return chain.subList(0, Math.max(1, chain.size() - 1));
    }
  }

  /** Breaks B2: if the parent is missing, continues with the link before it. */
  public static final class MissingLinkSkipped implements BackupTwin {
    @Override
    public Link parentOf(Link child, Contents contents) {
      return contents
          .link(child.manifest().parent())
          .orElseGet(() -> contents.links().stream()
              .filter(link -> link.id().compareTo(child.id()) < 0)
              .reduce((older, newer) -> newer)
              .orElseThrow());
    }
  }

  /** Breaks B3: restores everything in the link that contains the requested time. */
  public static final class WholeLinksOnly implements BackupTwin {
    @Override
    public boolean isIn(long lsn, long epochMillis, Goal goal) {
      return true;
    }
  }

  /** Breaks B4: lets the store delete files that are not copied yet. */
  public static final class HoldLetGo implements BackupTwin {
    @Override
    public Hold held(Supplier<Hold> source) {
      Hold hold = source.get();
      hold.close();
      return hold;
    }
  }

  /** Breaks B5: deletes everything but the newest link, which may need the others. */
  public static final class DeletedByAge implements BackupTwin {
    @Override
    public List<Link> inOrderOfDeletion(List<Link> dropped, List<Link> all) {
      return all.subList(0, all.size() - 1);
    }
  }

  /** Breaks B5: deletes parents first, so an interruption leaves broken chains. */
  public static final class ParentsDeletedFirst implements BackupTwin {
    @Override
    public List<Link> inOrderOfDeletion(List<Link> dropped, List<Link> all) {
      return dropped;
    }
  }

  /** Breaks B6: calls a backup verified if its manifests are readable. */
  public static final class ChecksumsSuffice implements BackupTwin {
    @Override
    public Future<Verified> verified(
        List<Link> chain, Clock clock, Supplier<Future<Verified>> restoredAndOpened) {
      Link tip = chain.get(chain.size() - 1);
      return Future.succeededFuture(new Verified(
          tip.id(),
          chain.stream().map(Link::sha256).toList(),
          clock.instant(),
          tip.manifest().to().lsn(),
          0,
          0));
    }
  }

  /** Breaks B7: does not check whether the place is empty. */
  public static final class AnyPlace implements BackupTwin {
    @Override
    public void checkPlace(Disk place) {}
  }

  /** Breaks B7: writes any file that a manifest names. */
  public static final class AnyName implements BackupTwin {
    @Override
    public void checkNames(Link link) {}
  }
}
