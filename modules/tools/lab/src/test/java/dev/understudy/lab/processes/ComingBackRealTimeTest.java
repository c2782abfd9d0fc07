package dev.understudy.lab.processes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.distributed.RunningMember;
import dev.understudy.lab.CommandLineOnTrial.Result;
import dev.understudy.lab.cli.Exit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Members of blueprints are killed and lose their folders. Each test follows the printed advice. */
@Tag("real-time")
@Tag("thorough")
@DisabledOnOs(OS.WINDOWS)
@Timeout(900)
class ComingBackRealTimeTest extends AbstractProcessesRealTimeTest {
  private static final String NEW_CLUSTER = "right folder back, or start a new cluster";

  @TempDir
  private Path aside;

  private Result done(String command) {
    Result result = lab(command);
    assertThat(result.status()).as("%s: %s", command, result.err()).isZero();
    return result;
  }

  private void takeFolder(String member, String as) throws IOException {
    Files.move(data.resolve(member), aside.resolve(as));
  }

  private void putFolderBack(String member, String as) throws IOException {
    Files.move(aside.resolve(as), data.resolve(member));
  }

  @Test
  @DisplayName(
      "Without a leader, a member starts empty and catches up, as often as it is advised to")
  void withoutLeader() throws IOException {
    done("cluster start --conflicts union --nodes 2");
    await("client put cart bear --via athens", "done");
    lab("cluster start").assertFailed(Exit.WRONG_INPUT, "a cluster runs in");
    done("cluster kill byzantium");
    for (String other : List.of("--nodes 3", "--timeout 7s", "--protocol raft")) {
      lab("cluster start " + other).assertFailed(Exit.WRONG_INPUT, "a cluster runs in");
    }
    takeFolder("byzantium", "first");
    assertThat(done("cluster start --conflicts union --nodes 2").out()).contains("empty folder");
    await("client get cart --via byzantium", "bear");
    await("client put cart bear,owl --via byzantium", "done");
    await("client get cart --via athens", "owl");

    done("cluster kill byzantium");
    takeFolder("byzantium", "second");
    putFolderBack("byzantium", "first");
    for (String command : List.of("cluster start", "node byzantium")) {
      lab(command).assertFailed(Exit.WRONG_INPUT, "put it back. Otherwise move this one away");
    }
    takeFolder("byzantium", "first");
    putFolderBack("byzantium", "second");
    done("cluster start");

    done("cluster stop");
    takeFolder("byzantium", "second");
    takeFolder("athens", "only");
    lab("cluster start").assertFailed(Exit.WRONG_INPUT, "put the right folders back");
    putFolderBack("athens", "only");
    putFolderBack("byzantium", "first");
    lab("cluster start").assertFailed(Exit.WRONG_INPUT, "move this one away");
    takeFolder("byzantium", "first");
    done("cluster start");
    await("client get cart --via byzantium", "bear,owl");
  }

  @Test
  @DisplayName("STONITH confirms no member without its folder, and the status says what to do")
  void withLeader() throws IOException {
    done("cluster start --mode quorum --election bully --fence stonith,lease");
    await("client put toy bear", "done");
    await("cluster status", "last granted the lease to");
    done("cluster kill power"); // or it might confirm cyrene while that still has its folder
    List.of("athens", "byzantium", "cyrene").forEach(name -> lab("cluster kill " + name));
    takeFolder("cyrene", "lost");
    await("cluster status", "power does not answer, .* \\./lab cluster start");
    for (String command : List.of("node cyrene", "cluster resume cyrene")) {
      lab(command).assertFailed(Exit.WRONG_INPUT, NEW_CLUSTER);
    }
    Result partly = lab("cluster start");
    assertThat(partly.status()).isEqualTo(Exit.WRONG_INPUT);
    assertThat(partly.out()).contains("athens runs again", "power runs again");
    assertThat(partly.err()).contains("cyrene", NEW_CLUSTER);
    await("cluster status", "takeover waits until cyrene is known to be off.*" + NEW_CLUSTER);

    putFolderBack("cyrene", "lost");
    await("client put toy owl", "done");
    await("cluster status", "has found cyrene off");
    await("cluster start", "cyrene runs again");
    await("client get toy --via cyrene", "owl");
  }

  @Test
  @Tag("exhaustive")
  @DisplayName("A member that the switch is restarting is not missing")
  void restarting() {
    done("cluster start --mode quorum --election bully --fence stonith");
    await("client put toy bear", "done");
    while (!isShotWhenPaused("cyrene")) {
      lab("cluster resume cyrene");
    }
    assertThat(MissingMembers.in(data)).isEmpty();
    await("cluster status", "(?s)STONITH has switched cyrene off.*has started cyrene again");
  }

  /** False if another member had taken over before the pause, because nobody shoots a follower. */
  private boolean isShotWhenPaused(String leader) {
    await("cluster status", "(?m)^" + leader + " +leader ");
    Optional<Long> paused = RunningMember.find(data, leader).map(RunningMember::pid);
    lab("cluster pause " + leader);
    while (true) {
      boolean isSucceeded = Stream.of("athens", "byzantium")
          .flatMap(name -> RunningMember.find(data, name).flatMap(RunningMember::status).stream())
          .anyMatch(status -> status.role().equals("leader"));
      boolean isShot = !RunningMember.find(data, leader).map(RunningMember::pid).equals(paused);
      if (isShot || isSucceeded) {
        return isShot;
      }
      LockSupport.parkNanos(50_000_000);
    }
  }
}
