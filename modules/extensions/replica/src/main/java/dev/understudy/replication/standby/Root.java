package dev.understudy.replication.standby;

import dev.understudy.cluster.Handlers;
import dev.understudy.replica.HostNode;
import dev.understudy.replica.ReplicaData;
import dev.understudy.replication.standby.StandbyMessage.Feed;
import dev.understudy.replication.standby.StandbyMessage.Handed;
import dev.understudy.replication.standby.StandbyMessage.LabelTold;
import dev.understudy.replication.standby.StandbyMessage.LabelWanted;
import dev.understudy.replication.standby.StandbyMessage.Offer;
import dev.understudy.replication.standby.StandbyMessage.Refused;
import dev.understudy.replication.standby.StandbyMessage.Subscribe;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The part of a member that feeds the standbys below it. A leader counts its beats; a follower asks
 * the leader for them while it has downstreams. No member follows a standby, so members cannot be
 * part of a cycle.
 */
public final class Root {
  private static final int BEATS_OF_INTEREST = 20;

  /**
   * The epoch of a member.
   *
   * @param epoch the epoch that it follows
   * @param leader the leader of that epoch; "" if it does not know
   * @param ledFrom the end of its log when it began to lead; -1 while it follows
   */
  public record Allegiance(long epoch, String leader, long ledFrom) {}

  /**
   * What it knows, as a value.
   *
   * @param told the last label that it got from the leader
   * @param beats the number of its own beats
   * @param interest the number of beats after which it stops, if there are no downstreams
   * @param downstreams the replicas that it feeds
   */
  public record State(Label told, long beats, int interest, List<Downstreams.State> downstreams) {
    public State {
      downstreams = List.copyOf(downstreams);
    }
  }

  private final ReplicaData data;
  private final HostNode.Host host;
  private final Supplier<Allegiance> allegiance;
  private final Downstreams downstreams;
  private Label told = Label.NONE;
  private long beats;
  private int interest; // 0 while it does not beat

  /** Feeds standbys with this data. */
  public Root(
      ReplicaData data, TreeRules rules, HostNode.Host host, Supplier<Allegiance> allegiance) {
    this.data = data;
    this.host = host;
    this.allegiance = allegiance;
    downstreams = new Downstreams(data, rules, host, this::source);
  }

  /** The handlers of a member for these families of messages, with those for standbys. */
  public static Handlers handlers(Supplier<Root> root, Class<?>... families) {
    Handlers handlers =
        Handlers.of(Stream.concat(Arrays.stream(families), Stream.of(StandbyMessage.class))
            .toArray(Class<?>[]::new));
    return Downstreams.addTo(handlers, () -> root.get().downstreams)
        .on(Subscribe.class, (from, asks) -> root.get().onSubscribe(from, asks))
        .on(LabelWanted.class, (from, wanted) -> root.get().onLabelWanted(from, wanted))
        .on(LabelTold.class, (from, answer) -> root.get().onLabelTold(answer))
        .answers(Feed.class, Offer.class, Handed.class, Refused.class);
  }

  private void onSubscribe(String from, Subscribe asks) {
    boolean isNew = interest == 0;
    interest = BEATS_OF_INTEREST;
    if (isNew) {
      beat();
    }
    downstreams.onSubscribe(from, asks);
  }

  private void beat() {
    Allegiance now = allegiance.get();
    interest = downstreams.isEmpty() ? interest - 1 : BEATS_OF_INTEREST;
    beats++;
    if (now.ledFrom() < 0 && !now.leader().isEmpty()) {
      host.send(now.leader(), new LabelWanted(now.epoch()));
    }
    downstreams.beat();
    if (interest > 0) {
      host.setTimer("downstreams", Downstreams.BEAT, this::beat);
    }
  }

  private void onLabelWanted(String from, LabelWanted wanted) {
    Allegiance now = allegiance.get();
    if (now.ledFrom() >= 0 && now.epoch() == wanted.epoch()) {
      beats += interest == 0 ? 1 : 0; // otherwise its own beats count
      host.send(from, new LabelTold(ours(now)));
    }
  }

  private void onLabelTold(LabelTold answer) {
    if (answer.label().isFresherThan(told)) {
      told = answer.label().deeper();
    }
  }

  /** A label of another epoch than that of the member does not count. */
  private Downstreams.Source source() {
    Allegiance now = allegiance.get();
    boolean isLeading = now.ledFrom() >= 0;
    Label label = isLeading ? ours(now) : told.epoch() == now.epoch() ? told : Label.NONE;
    return new Downstreams.Source(label, data.committed());
  }

  private Label ours(Allegiance now) {
    return new Label(now.epoch(), now.ledFrom(), beats, 0);
  }

  /** To be called at the end of a turn: feeds the standbys. */
  public void endOfTurn() {
    downstreams.endOfTurn();
  }

  /** Whether a snapshot is being sent, so that the entries after it are needed soon. */
  public boolean isHandingOver() {
    return downstreams.isHandingOver();
  }

  /** What it knows. */
  public State state() {
    return new State(told, beats, interest, downstreams.state());
  }
}
