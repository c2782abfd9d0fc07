package dev.understudy.playground;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.Cluster;
import dev.understudy.display.TraceViewer;
import dev.understudy.editor.Chromium;
import dev.understudy.raft.RaftNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The page of a trace of Raft. It is tested here because this module has both Raft and a browser. */
@Tag("browser")
class TermsBrowserTest {
  /** For each vote that a node sends, whether the page shows that node in the term of the vote. */
  private static final String VOTES = """
      events.flatMap((event, position) => {
        if (event[KIND] !== 'Sent' || typeOf(event) !== 'RequestVoteReply') return [];
        choose(position);
        const voter = [...detail.querySelectorAll('dl:last-of-type dt')].find((name) => name.textContent === laneName(event[LANE]));
        const shown = voter.nextSibling.textContent, term = /term=(\\d+)/.exec(bodyOf(event)[0])[1];
        return shown.endsWith(', term ' + term) ? 'right' : `${shown} in term ${term}`;
      }).join()
      """;

  @Test
  @DisplayName("A follower is shown in the term in which it votes, also before it knows a leader")
  void votes(@TempDir Path folder) throws Exception {
    Path page = folder.resolve("trace.html");
    try (Cluster cluster = Cluster.simulated(1)) {
      cluster.start(() -> new RaftNode(Duration.ofMillis(150)), "athens", "byzantium", "cyrene");
      String first = cluster.awaitLeader();
      cluster.crash(first);
      cluster.awaitLeaderOtherThan(first);
      Files.writeString(page, TraceViewer.html(cluster.trace(), "Two elections"));
    }
    try (Chromium browser = new Chromium(folder.resolve("browser"))) {
      browser.open(page.toUri());
      assertThat((String) browser.evaluate(VOTES)).matches("right(,right)+");
    }
  }
}
