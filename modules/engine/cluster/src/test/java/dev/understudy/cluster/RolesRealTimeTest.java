package dev.understudy.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(300)
class RolesRealTimeTest extends RolesContract {
  private final Vertx application = Vertx.vertx();
  private final List<Context> contexts = new CopyOnWriteArrayList<>();

  @Override
  Cluster newCluster() {
    return Cluster.local();
  }

  @AfterEach
  void closeApplication() {
    application.close().await();
  }

  @Test
  @DisplayName("A verticle is told on its own context, and no longer once it is undeployed")
  void verticle() {
    String id = application
        .deployVerticle(context -> {
          contexts.add(context);
          cluster.onRole("athens", role -> {
            contexts.add(Vertx.currentContext());
            note(role);
          });
          return Future.succeededFuture();
        })
        .await();
    become("athens", "leader", 1);
    assertTold("up 0", "leader 1 leads");
    assertThat(contexts).hasSize(3).containsOnly(contexts.get(0));

    application.undeploy(id).await();
    become("athens", "follower", 2);
    Promise<Void> afterAnyCall = Promise.promise();
    contexts.get(0).runOnContext(afterAnyCall::complete);
    afterAnyCall.future().await();
    assertTold("up 0", "leader 1 leads");
  }

  @Test
  @DisplayName("A verticle starts members and calls a client, and goes on in its own context")
  void futures() {
    try (Cluster other = Cluster.local()) {
      application
          .deployVerticle(context -> {
            contexts.add(context);
            return other
                .startAsync(Actor::new, "delphi")
                .andThen(started -> contexts.add(Vertx.currentContext()));
          })
          .await();
      contexts
          .get(0)
          .runOnContext(v ->
              other.deploy(new Actor()).onSuccess(node -> contexts.add(Vertx.currentContext())));
      contexts
          .get(0)
          .runOnContext(v -> other
              .nodeOf("delphi")
              .<Void>begin(Promise::complete)
              .onSuccess(done -> contexts.add(Vertx.currentContext())));
      other.runUntil(() -> contexts.size() == 4, LIMIT);
      assertThat(contexts).containsOnly(contexts.get(0));
    }
  }

  @Test
  @DisplayName("A verticle may create a cluster of its own, start it and shut it down")
  void ownCluster() {
    application
        .deployVerticle(context -> {
          Cluster own = Cluster.local();
          assertThatThrownBy(() -> own.onRole("delphi", this::note))
              .hasMessage("there is no 'delphi' here yet: start it first");
          return own.startAsync(Actor::new, "delphi")
              .expecting(started -> started.isRunning("delphi"))
              .eventually(own::shutdown);
        })
        .await();
  }

  @Test
  @DisplayName("A start that would block an event loop names the call that does not")
  void blockingStart() {
    Future<String> deployed = application.deployVerticle(
        context -> Future.succeededFuture(cluster.start(Actor::new, "delphi")));
    assertThatThrownBy(deployed::await).hasMessageContaining("startAsync(factory, names)");
  }
}
