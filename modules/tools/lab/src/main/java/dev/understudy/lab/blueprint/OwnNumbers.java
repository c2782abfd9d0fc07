package dev.understudy.lab.blueprint;

import dev.understudy.blueprint.Blueprint;
import dev.understudy.blueprint.BlueprintDrill;
import dev.understudy.blueprint.BlueprintDrill.Location;
import dev.understudy.choosing.Delays;
import dev.understudy.lab.cli.Choice;
import dev.understudy.lab.cli.DelaysConverter;
import dev.understudy.lab.cli.DesignOptions;
import dev.understudy.lab.cli.DurationConverter;
import dev.understudy.lab.cli.EnumNames;
import dev.understudy.lab.cli.WrongInput;
import dev.understudy.launch.Program;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.ObjectNode;

/** The options that describe the user's world rather than a design, as a mixin. Both tables take them. */
final class OwnNumbers {
  private static final int MAX_RATE = 1_000_000;
  private static final int FAILOVER_MESSAGES = 30; // in a row, at most
  private static final Duration MIN_LEASE = Duration.ofSeconds(1);
  private static final Duration MIN_TAKEOVER = Duration.ofMillis(250);
  private static final Duration SYNCS = Duration.ofMillis(50);

  @Option(
      names = "--delays",
      paramLabel = "A:B=TIME,...",
      converter = DelaysConverter.class,
      description = "for each pair of your three sites the delay of one way, which is half of a"
          + " ping: 1ms to 200ms. The first site is home")
  private Delays delays;

  @Option(
      names = "--rate",
      paramLabel = "N",
      description = "your writes in a second, half of them from home. The drill plays 100, and"
          + " scales the lost ones")
  private Integer rate;

  @Option(
      names = "--timeout",
      paramLabel = "TIME",
      converter = DurationConverter.class,
      description = "how long an election waits for a silent leader: 50ms to 1m, in a search to 3s;"
          + " 300ms unless given. In a drill a lease is as long, and at least 1s")
  private Duration timeout;

  @Option(
      names = "--fault-time",
      paramLabel = "TIME",
      converter = DurationConverter.class,
      description = "how long the failure lasts; unless given 8s, in the summary 4s, and at least"
          + " four times --timeout")
  private Duration faultTime;

  @Option(
      names = "--lag",
      paramLabel = "TIME",
      converter = DurationConverter.class,
      description = "how far the slowest member is behind when it begins; 200ms unless given")
  private Duration lag;

  private boolean hasChance;

  /** Lets a Raft election draw its timeouts even with the user's delays, who has asked for seeds. */
  void allowChance() {
    hasChance = true;
  }

  /** The drill of this design, whose failure lasts {@code usual} if that outlasts a failover. */
  BlueprintDrill drill(Choice choice, FailureKind failure, Duration usual) {
    try {
      BlueprintDrill plain = failure.drill(blueprint(choice));
      BlueprintDrill drill = plain
          .withLag(Objects.requireNonNullElse(lag, plain.lag()))
          .withFaultTime(Objects.requireNonNullElse(faultTime, max(usual, failoverLimit(choice))));
      return sites().map(sites -> sites.applyTo(drill)).orElse(drill);
    } catch (IllegalArgumentException outOfRange) {
      throw new WrongInput(outOfRange.getMessage());
    }
  }

  /** Longer than a failover takes, so that only a design that cannot recover counts as down. */
  private Duration failoverLimit(Choice choice) {
    Duration fallback = choice instanceof Choice.Led led
        ? led.fallback().timeout().orElse(Duration.ZERO)
        : Duration.ZERO;
    Duration messages =
        delays == null ? Duration.ZERO : delays.longest().multipliedBy(FAILOVER_MESSAGES);
    Duration election = timeout().multipliedBy(2);
    return election.plus(max(election, fallback.multipliedBy(2).plus(messages)));
  }

  private Blueprint blueprint(Choice choice) {
    if (!(choice instanceof Choice.Led led)) {
      return choice.blueprint(timeout());
    }
    Duration answer =
        delays == null ? Duration.ZERO : delays.longest().multipliedBy(2).plus(SYNCS);
    if (timeout().compareTo(answer) < 0) {
      throw new WrongInput(
          "with these delays an answer can take %d ms, and an election waits only %d ms: give a longer --timeout"
              .formatted(answer.toMillis(), timeout().toMillis()));
    }
    Blueprint design = isPunctual(led)
        ? led.electedBy(() -> new PunctualRaft(timeout(), answer))
        : led.blueprint(timeout());
    return design.withTimeout(max(MIN_TAKEOVER, answer)).withLease(lease());
  }

  /** Whether this design is drilled with a {@link PunctualRaft}. */
  boolean isPunctual(Choice choice) {
    return choice instanceof Choice.Led led
        && led.election() == Choice.Election.RAFT
        && delays != null
        && !hasChance;
  }

  /** Empty unless delays are given. */
  Optional<NamedSites> sites() {
    return Optional.ofNullable(delays).map(NamedSites::of);
  }

  Location locationOf(String word) {
    return sites()
        .map(sites -> sites.locationOf(word))
        .orElseGet(() -> DesignOptions.named("site", word, "", Location.values()));
  }

  String nameOf(Location location) {
    return sites().map(sites -> sites.nameOf(location)).orElse(EnumNames.word(location));
  }

  int rate() {
    WrongInput.checkRange("--rate", rate, 1, MAX_RATE);
    return Objects.requireNonNullElse(rate, BlueprintDrill.RATE);
  }

  Duration timeout() {
    if (timeout != null && (timeout.toMillis() < 50 || timeout.toMillis() > 60_000)) {
      throw new WrongInput("--timeout is " + timeout.toMillis() + " ms: give 50ms to 1m");
    }
    return Objects.requireNonNullElse(timeout, DesignOptions.TIMEOUT);
  }

  /** As in a review. */
  Duration lease() {
    return max(MIN_LEASE, timeout());
  }

  boolean areGiven() {
    return Stream.of(delays, rate, timeout, faultTime, lag).anyMatch(Objects::nonNull);
  }

  /** Those that are given and apply to this design, each after a space, except {@code --fault-time}. */
  String options(Choice choice) {
    return (delays == null ? "" : " --delays " + Program.quoted(delays.toString()))
        + (rate == null ? "" : " --rate " + rate)
        + (lag == null ? "" : " --lag " + DurationConverter.typed(lag))
        + (timeout == null || choice instanceof Choice.Leaderless
            ? ""
            : " --timeout " + DurationConverter.typed(timeout));
  }

  /** Adds the rate to which counts of writes are scaled, and any delays. */
  void addTo(ObjectNode report) {
    report.put("rate", rate()).put("playedRate", BlueprintDrill.RATE);
    if (delays != null) {
      report.put("delays", delays.toString());
    }
  }

  private static Duration max(Duration one, Duration other) {
    return Collections.max(List.of(one, other));
  }
}
