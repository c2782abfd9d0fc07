package dev.understudy.drills;

import dev.understudy.distributed.ClusterFile;
import dev.understudy.distributed.JoinOptions;
import dev.understudy.distributed.OtherManagers;
import dev.understudy.distributed.ProcessCluster;
import dev.understudy.launch.Program;
import dev.understudy.launch.internal.UserOptions;
import dev.understudy.service.ProcessProtocol;
import dev.understudy.service.StoreMember;
import java.nio.file.Path;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;

/** The process of a member in a drill. It ends with the process that started it. */
final class DrilledMember {
  private DrilledMember() {}

  /** The command line; {@code haQuorum} is 0 unless Vert.x's own high availability runs too. */
  static List<String> command(Path data, String name, String manager, int haQuorum) {
    return Program.server(DrilledMember.class, UserOptions.unlessSet("-Xmx256m"))
        .with(data.toAbsolutePath().toString(), name, manager, String.valueOf(haQuorum))
        .command();
  }

  public static void main(String[] arguments) {
    Logger.getLogger("").setLevel(Level.WARNING);
    try {
      run(Path.of(arguments[0]), arguments[1], arguments[2], Integer.parseInt(arguments[3]));
      System.exit(0);
    } catch (RuntimeException failed) {
      System.err.println(failed);
      System.exit(1);
    }
  }

  private static void run(Path data, String name, String manager, int haQuorum) {
    ClusterFile cluster = ClusterFile.read(data);
    JoinOptions options = ProcessProtocol.named(cluster.protocol())
        .options(data, name, cluster)
        .managedBy(DrilledManager.of(manager, cluster, name));
    if (haQuorum > 0) {
      OtherManagers.load().joinHa(DrilledManager.meeting(cluster, name), haQuorum);
    }
    StoreMember member = new StoreMember(data, options);
    member.process().endingWith(System.in);
    System.err.println(member.run(() -> System.out.println(ProcessCluster.READY)));
  }
}
