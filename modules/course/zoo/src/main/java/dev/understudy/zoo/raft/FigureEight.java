package dev.understudy.zoo.raft;

import dev.understudy.chaos.Schedule;
import dev.understudy.chaos.Subject;
import dev.understudy.chaos.hunt.Script;
import dev.understudy.chaos.keyvalue.KeyValueAct.Ask;
import dev.understudy.cluster.fault.Fault.Crash;
import dev.understudy.cluster.fault.Fault.Isolate;
import dev.understudy.cluster.fault.Fault.Loss;
import dev.understudy.cluster.fault.Fault.Traffic;
import dev.understudy.storage.Command;
import java.util.List;

/** Schedules in which Figure 8 of the paper happens often: lost messages decide who leads. */
final class FigureEight {
  private FigureEight() {}

  /** The letters are those of the figure; athens is S1, byzantium S5. */
  static Schedule draw(Subject subject, long seed) {
    Script script = new Script(subject, seed);
    // (a) Athens leads, and nobody receives its last entries.
    lose(script, "byzantium", "PreVote", 700);
    lose(script, "cyrene", "PreVote", 3000);
    script.pass(500, 600);
    lose(script, "athens", "AppendEntries", 1200);
    for (String client : List.of("alice", "bob", "carol")) {
      script.act(new Ask(client, new Command.Append("x", "<" + client + ">")));
    }
    // (b) Byzantium leads the next term, and nobody receives its entry.
    lose(script, "byzantium", "AppendEntries", 1500);
    script.pass(100, 200).breaks(new Isolate("athens"), 900).pass(700, 800);
    script.breaks(new Crash("byzantium", null), 1500);
    // (c) Athens leads again and replicates its old entries, and often not the one of its new term.
    script.pass(300, 400);
    script.breaks(new Loss(new Traffic("athens", "cyrene", "AppendEntries"), 0.6), 1500);
    // (d) Athens crashes, and byzantium returns.
    script.pass(150, 700).breaks(new Crash("athens", null), 2000).pass(1500, 1600);
    return script.of(3);
  }

  private static void lose(Script script, String from, String type, int millis) {
    script.breaks(new Loss(new Traffic(from, "", type), 1), millis);
  }
}
