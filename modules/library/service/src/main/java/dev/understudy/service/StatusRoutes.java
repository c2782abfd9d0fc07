package dev.understudy.service;

import dev.understudy.cluster.Client;
import dev.understudy.cluster.Node;
import dev.understudy.cluster.Placement;
import dev.understudy.distributed.MemberProcess;
import dev.understudy.distributed.RunningMember;
import dev.understudy.http.Exchange;
import dev.understudy.http.GuardedServer;
import dev.understudy.raft.RaftServer;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The routes with which people, probes and Prometheus watch one member. */
final class StatusRoutes {
  private static final long PATIENCE_MILLIS = 2_000;
  private static final String PROMETHEUS = "text/plain; version=0.0.4; charset=utf-8";

  private final MemberProcess.Running member;
  private final Supplier<Optional<Node>> node;
  private final Readiness readiness;
  private final Supplier<Future<Void>> furtherCheck;
  private final MemberMetrics metrics;
  private final Optional<X509Certificate> certificate; // as it was at the start

  StatusRoutes(
      MemberProcess.Running member,
      Supplier<Optional<Node>> node,
      Client prober,
      Supplier<Future<Void>> furtherCheck,
      MemberMetrics metrics,
      Optional<X509Certificate> certificate) {
    this.member = member;
    this.node = node;
    this.furtherCheck = furtherCheck;
    this.metrics = metrics;
    this.certificate = certificate;
    readiness = new Readiness(member.vertx(), () -> Readiness.read(prober), this::askNode);
  }

  void addTo(GuardedServer server) {
    server
        .on("GET", "/status", this::onStatus)
        .on("GET", "/ready", this::onReady)
        .on("GET", "/metrics", this::onMetrics);
  }

  private void onStatus(Exchange exchange) {
    askNode().otherwise(Optional.empty()).onSuccess(log -> {
      RunningMember.Status status = member.status().get();
      JsonObject json = JsonObject.of(
          "name",
          status.name(),
          "role",
          status.role(),
          "term",
          status.term(),
          "dropped",
          status.dropped());
      log.ifPresent(known -> json.put("votes", known.votes())
          .put("lastIndex", known.lastIndex())
          .put("appliedIndex", known.appliedIndex()));
      log.flatMap(LogStatus::raft)
          .ifPresent(raft -> json.put("leader", raft.leader())
              .put("voters", List.copyOf(raft.members().voters()))
              .put("learners", List.copyOf(raft.members().learners()))
              .put("sessions", raft.sessions()));
      certificate.ifPresent(
          own -> json.put("certificateExpires", own.getNotAfter().toInstant().toString()));
      member.cluster().placement().ifPresent(it -> json.put("versions", it.versions()));
      List<String> cuts = member.cluster().placement().map(Placement::cuts).orElse(List.of());
      if (!cuts.isEmpty()) {
        json.put("cutTo", cuts);
      }
      exchange.send(200, json.put("warnings", warnings()));
    });
  }

  private List<String> warnings() {
    List<String> warnings = new ArrayList<>();
    if (node.get().orElse(null) instanceof RaftServer server) {
      warnings.addAll(server.health().warnings());
    }
    certificate.flatMap(own -> Certificates.warning(own, Instant.now())).ifPresent(warnings::add);
    return warnings;
  }

  private void onReady(Exchange exchange) {
    Future.all(readiness.check(), furtherCheck.get())
        .onSuccess(ready -> exchange.send(200, JsonObject.of("ready", true)))
        .onFailure(
            not -> exchange.send(503, JsonObject.of("ready", false, "reason", not.getMessage())));
  }

  /** The first scrape loads many classes, which on an event loop could delay a heartbeat. */
  private void onMetrics(Exchange exchange) {
    askNode()
        .transform(log ->
            member.vertx().executeBlocking(() -> metrics.scrape(member.status().get(), log)))
        .onSuccess(text -> exchange.send(200, PROMETHEUS, Buffer.buffer(text)))
        .onFailure(bug -> exchange.send(500, bug + "\n"));
  }

  private Future<Optional<LogStatus>> askNode() {
    if (node.get().isEmpty()) {
      return Future.failedFuture("it has not joined the cluster yet");
    }
    Promise<Optional<LogStatus>> answer = Promise.promise();
    long timer = member
        .vertx()
        .setTimer(PATIENCE_MILLIS, late -> answer.tryFail("its node does not answer"));
    LogStatus.of(member.status().get().name(), node.get().orElseThrow())
        .onSuccess(answer::tryComplete);
    return answer.future().onComplete(done -> member.vertx().cancelTimer(timer));
  }
}
