package dev.understudy.distributed;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.distributed.FaultMessage.Condition;
import dev.understudy.distributed.FaultMessage.Cut;
import dev.understudy.distributed.FaultMessage.Heal;
import dev.understudy.distributed.FaultMessage.Inspect;
import dev.understudy.distributed.FaultMessage.Kill;
import dev.understudy.distributed.FaultMessage.Pause;
import dev.understudy.distributed.FaultMessage.Resume;
import dev.understudy.raft.RaftNode;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("real-time")
@Timeout(600)
class ClassroomRealTimeTest {
  private static final int MAX_ATTEMPTS = 12;

  @TempDir
  private Path data;

  private final ExecutorService machine = Executors.newCachedThreadPool();

  /** Runs a member until it ends, as on the machine of a student. */
  private CompletableFuture<String> run(String name, ClusterFile cluster, boolean obeysClients) {
    Path own = data.resolve("machine of " + name);
    cluster.write(own);
    JoinOptions options = TestMember.options(name, cluster, own);
    MemberProcess member = new MemberProcess(own, options);
    if (obeysClients) {
      member.obeyingClients();
    }
    CompletableFuture<String> ready = new CompletableFuture<>();
    CompletableFuture<String> end = CompletableFuture.supplyAsync(
        () -> member.run(() -> new RaftNode(TestMember.TIMEOUT), () -> ready.complete(name)),
        machine);
    assertThat(CompletableFuture.anyOf(ready, end).join()).isEqualTo(name);
    return end;
  }

  /** Orders it until it answers, which a busy machine may do too late. */
  private static Condition obeyed(RemoteMember member, FaultMessage order) {
    Optional<Condition> answer = member.order(order);
    for (int attempt = 1; answer.isEmpty(); attempt++) {
      noteRepeat(order, attempt);
      answer = member.order(order);
    }
    return answer.get();
  }

  private static void noteRepeat(FaultMessage order, int attempt) {
    assertThat(attempt).as("attempts of %s without an answer", order).isLessThan(MAX_ATTEMPTS);
    System.out.println("REPEATED " + order + ": no answer in time");
  }

  @Test
  @Tag("thorough")
  @DisplayName("A teacher breaks the members that allow it, and no others")
  void breaksThoseThatAllowIt() throws Exception {
    List<String> names = List.of("athens", "byzantium");
    ClusterFile cluster = ClusterFile.local(TestMember.RAFT, TestMember.TIMEOUT, names, 1);
    cluster.write(data);
    CompletableFuture<String> athens = run("athens", cluster, true);
    CompletableFuture<String> byzantium = run("byzantium", cluster, false);
    try (var here = DistributedCluster.joinAsClient(data, FaultMessage.class)) {
      RemoteMember remote = new RemoteMember(here, "athens");
      while (obeyed(remote, new Inspect()).term() == 0) {
        TimeUnit.MILLISECONDS.sleep(10); // until the first election
      }
      obeyed(remote, new Cut("byzantium"));
      obeyed(remote, new Heal());
      obeyed(remote, new Pause());
      obeyed(remote, new Resume());
      assertThat(new RemoteMember(here, "byzantium").order(new Pause())).isEmpty();
      for (int attempt = 1; remote.order(new Kill()).isEmpty() && !athens.isDone(); attempt++) {
        noteRepeat(new Kill(), attempt);
      }
      assertThat(athens.get()).endsWith("has killed it");
    } finally {
      ClusterFile.end(data.resolve("machine of byzantium"));
      machine.shutdown();
    }
    assertThat(byzantium.get()).isEqualTo("its cluster has ended");
  }
}
