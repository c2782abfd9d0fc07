package dev.understudy.lab.processes;

import dev.understudy.distributed.ClusterFile;
import dev.understudy.distributed.ClusterFolder;
import dev.understudy.distributed.FaultMessage.Condition;
import dev.understudy.distributed.RunningMember;
import dev.understudy.lab.cli.Console;
import dev.understudy.launch.Program;
import dev.understudy.launch.internal.LogLine;
import dev.understudy.replication.Mode;
import dev.understudy.service.OperatorClient;
import dev.understudy.service.ProcessProtocol;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Prints a line for each process of a cluster, and what its operator should know besides. */
final class ClusterStatus {
  private record Line(
      String name,
      String role,
      Optional<Long> term,
      Optional<Long> pid,
      Optional<String> version,
      List<String> cuts) {}

  private final Path data;
  private final Console console;
  private final ClusterFile list;
  private final ClusterFaults faults;
  private final Optional<Mode> mode;

  ClusterStatus(Path data, Console console) {
    this.data = data;
    this.console = console;
    list = ClusterFile.read(data);
    faults = new ClusterFaults(data, list);
    mode = ProcessProtocol.modeOf(list.protocol());
  }

  void print(boolean asJson) {
    Map<String, String> roles = new TreeMap<>(); // of those that answer
    for (String name : list.members().keySet()) {
      Line line = lineOf(name);
      line.term().ifPresent(term -> roles.put(name, line.role()));
      console.answer(asJson ? json(line) : text(line));
    }
    ProcessDesign.remarkOn(list.protocol()).ifPresent(console::tell);
    mode.ifPresent(it -> advise(it, roles.values()));
    if (ProcessDesign.choiceIn(list.protocol()).isPresent()) {
      new FenceStatus(faults, console::tell).print(roles);
    }
  }

  private Line lineOf(String name) {
    Optional<Long> pid = RunningMember.find(data, name).map(RunningMember::pid);
    Optional<Condition> condition = faults.conditionOf(name);
    boolean isHere = faults.isOfThisFolder(name);
    String silent = isHere ? "not running" : "no answer";
    String role =
        condition.map(Condition::role).orElse(pid.isPresent() ? "silent, or paused" : silent);
    new ClusterFolder(data)
        .lastWords(name)
        .filter(words -> pid.isEmpty() && LogLine.explainsEnd(words))
        .ifPresent(words -> console.tell("the log of " + name + " says: " + words));
    if (condition.isPresent()) {
      OperatorClient.warnings(data, name).forEach(text -> console.tell(name + " warns: " + text));
    }
    Optional<String> version = condition.isPresent() || !isHere
        ? OperatorClient.version(data, name) // also from another machine
        : Optional.empty();
    List<String> cuts = isHere || version.isPresent() ? OperatorClient.cuts(data, name) : List.of();
    return new Line(name, role, condition.map(Condition::term), pid, version, cuts);
  }

  private String json(Line line) {
    ObjectNode json =
        JsonNodeFactory.instance.objectNode().put("name", line.name()).put("role", line.role());
    json.put("term", line.term().orElse(0L)).put("pid", line.pid().orElse(0L));
    json.put("address", list.members().get(line.name()));
    mode.ifPresent(it -> json.put("mode", ProcessProtocol.word(it)));
    line.version().ifPresent(word -> json.put("version", word));
    if (!line.cuts().isEmpty()) {
      line.cuts().forEach(json.putArray("cutTo")::add);
    }
    return json.toString();
  }

  private String text(Line line) {
    return String.format(
        Locale.ROOT,
        "%-14s %-18s term %-4s process %-7s %s",
        line.name(),
        line.role(),
        line.term().map(Object::toString).orElse("-"),
        line.pid().map(Object::toString).orElse("-"),
        list.members().get(line.name())
            + mode.map(it -> "  mode " + ProcessProtocol.word(it)).orElse("")
            + line.version().map(word -> "  version " + word).orElse("")
            + (line.cuts().isEmpty() ? "" : "  cut to " + String.join(", ", line.cuts())));
  }

  /** Replication needs an operator when the leader or, with SYNC, a follower does not answer. */
  private void advise(Mode replication, Collection<String> roles) {
    String promote = ": if it is lost, run ./lab cluster promote --data " + Program.quoted(data);
    if (roles.contains("follower") && !roles.contains("leader")) {
      console.tell("no leader answers, and replication elects none" + promote);
    } else if (replication == Mode.SYNC
        && roles.contains("leader")
        && roles.size() < list.members().size()) {
      console.tell("a follower does not answer, and clients wait for it as long as it counts as in"
          + " sync" + promote);
    }
  }
}
