package dev.understudy.zoo;

import dev.understudy.activeactive.scenario.ActiveActiveScenarios;
import dev.understudy.blueprint.scenario.BlueprintScenarios;
import dev.understudy.chaos.Subject;
import dev.understudy.chaos.hunt.Exhibit;
import dev.understudy.cluster.Scenario;
import dev.understudy.coordination.scenario.CoordinationScenarios;
import dev.understudy.crdt.scenario.CrdtScenarios;
import dev.understudy.detection.scenario.DetectionScenarios;
import dev.understudy.election.scenario.ElectionScenarios;
import dev.understudy.election.zoo.ElectionExhibits;
import dev.understudy.failover.scenario.FailoverScenarios;
import dev.understudy.fencing.scenario.FencingScenarios;
import dev.understudy.quorum.scenario.QuorumScenarios;
import dev.understudy.raft.ServerSubject;
import dev.understudy.raft.scenario.RaftScenarios;
import dev.understudy.recovery.RecoveryScenarios;
import dev.understudy.replica.scenario.ReadsScenarios;
import dev.understudy.replica.scenario.ReplicationScenarios;
import dev.understudy.replica.scenario.TreeScenarios;
import dev.understudy.standby.StandbyScenarios;
import dev.understudy.stateless.StatelessScenarios;
import dev.understudy.text.internal.TextScenarios;
import dev.understudy.zoo.activeactive.ActiveActiveExhibits;
import dev.understudy.zoo.activeactive.chaos.ActiveActiveSubject;
import dev.understudy.zoo.coordination.CoordinationExhibits;
import dev.understudy.zoo.coordination.chaos.LockSubject;
import dev.understudy.zoo.crdt.CrdtExhibits;
import dev.understudy.zoo.crdt.chaos.CrdtSubject;
import dev.understudy.zoo.detection.DetectionExhibits;
import dev.understudy.zoo.detection.chaos.DetectionSubject;
import dev.understudy.zoo.election.chaos.ElectionSubject;
import dev.understudy.zoo.failover.FailoverExhibits;
import dev.understudy.zoo.failover.chaos.FailoverProtocol;
import dev.understudy.zoo.fencing.FencingExhibits;
import dev.understudy.zoo.fencing.chaos.LeaseSubject;
import dev.understudy.zoo.games.BackupGame;
import dev.understudy.zoo.games.BasketGame;
import dev.understudy.zoo.games.BlueprintGame;
import dev.understudy.zoo.games.ClockGame;
import dev.understudy.zoo.games.FailoverGame;
import dev.understudy.zoo.games.Game;
import dev.understudy.zoo.games.NodeGame;
import dev.understudy.zoo.games.ReplicationGame;
import dev.understudy.zoo.quorum.chaos.QuorumNodeSubject;
import dev.understudy.zoo.quorum.chaos.QuorumSubject;
import dev.understudy.zoo.raft.RaftExhibits;
import dev.understudy.zoo.raft.chaos.RaftProtocol;
import dev.understudy.zoo.raft.chaos.RaftStory;
import dev.understudy.zoo.replica.chaos.ReadsSubject;
import dev.understudy.zoo.replica.chaos.ReplicaSubject;
import dev.understudy.zoo.replica.chaos.TogetherSubject;
import dev.understudy.zoo.replica.standby.chaos.TreeSubject;
import dev.understudy.zoo.replication.chaos.LogReplicaProtocol;
import dev.understudy.zoo.stateless.chaos.PoolSubject;
import dev.understudy.zoo.stateless.chaos.StatelessSubject;
import dev.understudy.zoo.text.chaos.TextSubject;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The catalogue of the course: what each lesson offers. Commands, notebooks and tests read it. A new
 * lesson gets one entry here.
 *
 * <pre>{@code
 * Lessons.scenario("zombie-leader").run(42).verdict();
 * Lessons.named("raft").twins();
 * }</pre>
 */
public final class Lessons {
  private static final List<Lesson> ALL = List.of(
      new Lesson("storage")
          .withSubjects(() -> List.of(
              StorageExhibits.soundJournal(), StorageExhibits.soundStore(), HostExhibits.sound()))
          .withTwins(StorageExhibits::all)
          .withTwins(HostExhibits::all)
          .withFaults(FaultEvidence::storage),
      new Lesson("stateless")
          .withScenarios(StatelessScenarios::all)
          .withSubjects(() -> List.of(new StatelessSubject(), new PoolSubject()))
          .withTwins(StatelessExhibits::all),
      new Lesson("backup")
          .withGames(BackupGame::all)
          .withSubjects(() -> List.of(BackupExhibits.sound()))
          .withTwins(BackupExhibits::all)
          .withFaults(FaultEvidence::backup),
      new Lesson("recovery")
          .withScenarios(RecoveryScenarios::all)
          .withFaults(FaultEvidence::recovery),
      new Lesson("replication")
          .withGames(ReplicationGame::all)
          .withScenarios(ReplicationScenarios::all)
          .withScenarios(ReadsScenarios::all)
          .withScenarios(TreeScenarios::all)
          .withSubjects(ReplicaSubject::all)
          .withSubjects(LogReplicaProtocol::all)
          .withSubjects(TreeSubject::all)
          .withSubjects(ReadsSubject::all)
          .withSubjects(TogetherSubject::all)
          .withTwins(ReplicationExhibits::all)
          .withTwins(ReadsExhibits::all)
          .withTwins(TreeExhibits::all)
          .withSearches(ReplicationSearches::all),
      new Lesson("quorum")
          .withScenarios(QuorumScenarios::all)
          .withSubjects(QuorumSubject::all)
          .withSubjects(() -> List.of(QuorumNodeSubject.majorities()))
          .withTwins(QuorumExhibits::all)
          .withSearches(() -> List.of(dev.understudy.zoo.quorum.KeeperSearch.both())),
      new Lesson("standby").withScenarios(StandbyScenarios::all).withFaults(FaultEvidence::standby),
      new Lesson("detection")
          .withScenarios(DetectionScenarios::all)
          .withSubjects(DetectionSubject::all)
          .withTwins(DetectionExhibits::all),
      new Lesson("election")
          .withGames(NodeGame::bully)
          .withScenarios(ElectionScenarios::all)
          .withSubjects(ElectionSubject::all)
          .withTwins(ElectionExhibits::all),
      new Lesson("raft")
          .withGames(NodeGame::raft)
          .withScenarios(RaftScenarios::all)
          .withSubjects(() ->
              List.of(RaftProtocol.subject(), new ServerSubject(false), new ServerSubject(true)))
          .withTwins(RaftExhibits::all)
          .withSearches(RaftStory::all),
      new Lesson("coordination")
          .withScenarios(CoordinationScenarios::all)
          .withSubjects(LockSubject::all)
          .withTwins(CoordinationExhibits::all),
      new Lesson("fencing")
          .withScenarios(FencingScenarios::all)
          .withSubjects(LeaseSubject::all)
          .withTwins(FencingExhibits::all),
      new Lesson("failover")
          .withGames(FailoverGame::all)
          .withScenarios(FailoverScenarios::all)
          .withSubjects(FailoverProtocol::all)
          .withTwins(FailoverExhibits::all),
      new Lesson("museum").withFaults(FaultEvidence::museum),
      new Lesson("blueprint")
          .withGames(BlueprintGame::all)
          .withScenarios(BlueprintScenarios::all)
          .withSubjects(BlueprintProtocol::all),
      new Lesson("activeactive")
          .withGames(ClockGame::all)
          .withScenarios(ActiveActiveScenarios::all)
          .withSubjects(ActiveActiveSubject::all)
          .withTwins(ActiveActiveExhibits::all),
      new Lesson("crdt")
          .withGames(BasketGame::all)
          .withScenarios(CrdtScenarios::all)
          .withSubjects(CrdtSubject::all)
          .withTwins(CrdtExhibits::all),
      new Lesson("text").withScenarios(TextScenarios::all).withSubjects(TextSubject::all),
      new Lesson("systems"),
      new Lesson("choosing"));

  private Lessons() {}

  /** All lessons, in the order of the course. */
  public static List<Lesson> all() {
    return ALL;
  }

  /** The lesson with this name. The exception for another name lists the right ones. */
  public static Lesson named(String name) {
    return find("lesson", name, ALL, Lesson::name);
  }

  /** The {@linkplain Lesson#scenarios scenarios} of all lessons. */
  public static List<Scenario> scenarios() {
    return ofAll(Lesson::scenarios);
  }

  /** The {@linkplain Lesson#subjects subjects} of all lessons. */
  public static List<Subject> subjects() {
    return ofAll(Lesson::subjects);
  }

  /** The {@linkplain Lesson#twins twins} of all lessons. */
  public static List<Exhibit> twins() {
    return ofAll(Lesson::twins);
  }

  /** The {@linkplain Lesson#searches searches} of all lessons. */
  public static List<dev.understudy.explorer.Subject> searches() {
    return ofAll(Lesson::searches);
  }

  /** The {@linkplain Lesson#games games} of all lessons. */
  public static List<Game> games() {
    return ofAll(Lesson::games);
  }

  /** The game with this name. The exception for another name lists the right ones. */
  public static Game game(String name) {
    return find("game", name, games(), Game::name);
  }

  /** Computes which faults are tested in which lesson. This takes some seconds. */
  public static FaultTable faults() {
    return new FaultTable(
        ALL.stream().flatMap(lesson -> lesson.faults().stream()).toList());
  }

  /** The scenario with this name. The exception for another name lists the right ones. */
  public static Scenario scenario(String name) {
    return find("scenario", name, scenarios(), Scenario::name);
  }

  /** The twin with this number, such as Z10. The exception for another lists the right ones. */
  public static Exhibit twin(String number) {
    return find("twin", number, twins(), Exhibit::number);
  }

  /** The subject that a schedule file names, which may be that of a broken twin. */
  public static Optional<Subject> subject(String name) {
    return Stream.concat(subjects().stream(), twins().stream().map(Exhibit::broken))
        .filter(subject -> subject.name().equals(name))
        .findFirst();
  }

  private static <T> List<T> ofAll(Function<Lesson, List<T>> part) {
    return ALL.stream().map(part).flatMap(List::stream).toList();
  }

  private static <T> T find(String kind, String wanted, List<T> all, Function<T, String> name) {
    List<String> names = all.stream().map(name).toList();
    if (!names.contains(wanted)) {
      throw new IllegalArgumentException(
          "there is no " + kind + " '" + wanted + "', only " + String.join(", ", names));
    }
    return all.get(names.indexOf(wanted));
  }
}
