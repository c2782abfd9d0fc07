package dev.understudy.lab.processes;

import dev.understudy.distributed.ClusterFile;
import dev.understudy.distributed.ClusterFolder;
import dev.understudy.distributed.DistributedCluster;
import dev.understudy.distributed.FaultMessage;
import dev.understudy.distributed.FaultMessage.Condition;
import dev.understudy.distributed.FaultMessage.Cut;
import dev.understudy.distributed.FaultMessage.Heal;
import dev.understudy.distributed.FaultMessage.Inspect;
import dev.understudy.distributed.RemoteMember;
import dev.understudy.distributed.RunningMember;
import dev.understudy.lab.cli.BrokenPromise;
import dev.understudy.lab.cli.WrongInput;
import dev.understudy.launch.Program;
import dev.understudy.service.OperatorClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Begins and ends faults of the processes of a cluster, on this machine or on others. */
record ClusterFaults(Path data, ClusterFile list) {
  private static final int ATTEMPTS = 4; // a member that has just started may be slow to answer

  void order(String name, Consumer<RunningMember> here, FaultMessage elsewhere) {
    checkIsListed(name);
    Optional<RunningMember> member = RunningMember.find(data, name);
    if (member.isPresent()) {
      here.accept(member.get());
    } else if (RebootingOutlet.reportOf(data).isAt(RebootingOutlet.Step.RESTARTING, name)) {
      throw new WrongInput(
          name + " does not run: STONITH has switched it off, and is starting it again");
    } else if (isMissing(name)) {
      throw new WrongInput(name + " does not run: " + howToStart(name));
    } else if (remotely(name, elsewhere).isEmpty()) {
      throw new WrongInput(name + " does not run here, and does not answer from elsewhere: start it"
          + " there with ./lab node " + name + " --data DIR --classroom");
    }
  }

  void cut(String from, String to) {
    checkIsListed(to);
    order(from, member -> member.cut(to), new Cut(to));
  }

  /** A member that is down finds its cut when it starts. */
  void isolate(String name) {
    checkIsListed(name);
    List<String> others = new ArrayList<>(ProcessDesign.membersFrom(name, list));
    others.remove(name);
    checkTakesCuts(name);
    others.forEach(this::checkTakesCuts);
    for (String other : others) {
      cutEvenIfDown(name, other);
      cutEvenIfDown(other, name);
    }
  }

  private void checkTakesCuts(String name) {
    boolean takes = IntStream.range(0, ATTEMPTS)
        .anyMatch(attempt -> isDownHere(name) || conditionOf(name).isPresent());
    if (!takes) {
      throw new BrokenPromise(
          name + " does not answer, so nothing was cut: resume it if it is paused."
              + " On another machine it must run with --classroom");
    }
  }

  private void cutEvenIfDown(String from, String to) {
    if (isDownHere(from)) {
      new ClusterFolder(data).cut(from, to);
    } else {
      cut(from, to);
    }
  }

  void heal(Consumer<String> warning) {
    for (String name : list.members().keySet()) {
      if (isOfThisFolder(name)) {
        RunningMember.find(data, name)
            .ifPresentOrElse(RunningMember::heal, () -> new ClusterFolder(data).heal(name));
      } else if (remotely(name, new Heal()).isEmpty()) {
        warning.accept(name + " does not answer: if it has cuts, heal again when it is back");
      }
    }
  }

  /** The members that a client next to this one asks: those with no cut to it or from it. */
  List<String> sideOf(String name) {
    List<String> members = ProcessDesign.membersFrom(name, list);
    checkIsAmong(members, name);
    List<String> unreached = OperatorClient.cuts(data, name);
    return ProcessDesign.askedVia(name, list).stream()
        .filter(other -> other.equals(name)
            || !(unreached.contains(other) || OperatorClient.cuts(data, other).contains(name)))
        .toList();
  }

  /** Empty if it does not answer. */
  Optional<Condition> conditionOf(String name) {
    return isOfThisFolder(name)
        ? RunningMember.find(data, name)
            .flatMap(RunningMember::status)
            .map(it -> new Condition(it.role(), it.term()))
        : remotely(name, new Inspect());
  }

  List<String> fencesThatAreDown() {
    return list.attached().stream().filter(this::isMissing).toList();
  }

  /** Without a folder here, it may run on another one. On this machine, its port tells. */
  boolean isMissing(String name) {
    return isOfThisFolder(name) ? isDownHere(name) : list.isLocal() && list.hasFreePort(name);
  }

  /** The command for a process that is missing, or else what is wrong with its folder. */
  String howToStart(String name) {
    String refusal = list.isLocal() ? new ClusterFolder(data).unfit(list).get(name) : null;
    if (refusal != null) {
      return refusal;
    }
    String folder = " --data " + Program.quoted(data);
    return "./lab node " + name + folder + " starts it"
        + (list.isLocal() ? " here, and ./lab cluster start" + folder + " in the background" : "");
  }

  boolean isOfThisFolder(String name) {
    return Files.exists(data.resolve(name));
  }

  private boolean isDownHere(String name) {
    return isOfThisFolder(name) && RunningMember.find(data, name).isEmpty();
  }

  private void checkIsListed(String name) {
    checkIsAmong(list.members().keySet(), name);
  }

  private static void checkIsAmong(Collection<String> names, String name) {
    if (!names.contains(name)) {
      throw new WrongInput("there is no member '" + name + "', only " + String.join(", ", names));
    }
  }

  private Optional<Condition> remotely(String name, FaultMessage order) {
    try (var client = DistributedCluster.joinAsClient(data, FaultMessage.class)) {
      return new RemoteMember(client, name).order(order);
    }
  }
}
