package dev.understudy.sim;

import static dev.understudy.sim.WorldTest.verticle;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryContext;
import io.vertx.core.eventbus.EventBus;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An application's interceptors run before the network of a world, as on a real event bus. */
@Tag("real-time")
class InterceptorsRealTimeTest {
  @AutoClose
  private final World world = World.fromSeed(1);

  private final List<String> seen = new CopyOnWriteArrayList<>();

  /** Notes where it runs, and adds that to the message. */
  private Handler<DeliveryContext<Object>> stamp(String label) {
    return delivery -> {
      Context context = Vertx.currentContext();
      String place = context == null ? null : context.get("name");
      seen.add(label + " sees " + delivery.body() + " in " + place);
      delivery.message().headers().add("stamps", label + "@" + place);
      delivery.next();
    };
  }

  private VerticleBase receiver(Promise<Void> hasNews) {
    return verticle(vertx -> {
      vertx.getOrCreateContext().put("name", "lima");
      vertx.eventBus().consumer("lima", message -> {
        seen.add("lima gets " + message.body() + message.headers().getAll("stamps"));
        if (message.isSend()) {
          message.reply("re: " + message.body());
        } else {
          hasNews.complete();
        }
      });
    });
  }

  /** Sends one message after the other, and changes the interceptors in between. */
  private VerticleBase sender() {
    return verticle(vertx -> {
      vertx.getOrCreateContext().put("name", "oslo");
      EventBus bus = vertx.eventBus();
      Function<String, Future<?>> ask = text -> bus.request("lima", text)
          .map(reply -> seen.add("oslo gets " + reply.body() + reply.headers().getAll("stamps")));
      Handler<DeliveryContext<Object>> first = stamp("first");
      bus.addOutboundInterceptor(first).addInboundInterceptor(stamp("inbound"));
      ask.apply("one")
          .compose(done -> {
            bus.addOutboundInterceptor(stamp("second")).addOutboundInterceptor(stamp("third"));
            return ask.apply("two");
          })
          .compose(done -> {
            bus.removeOutboundInterceptor(first);
            return ask.apply("three");
          })
          .onSuccess(done -> bus.publish("lima", "news"));
    });
  }

  @Test
  @DisplayName("Interceptors run in the same order and contexts as on a real Vertx")
  void asOnARealVertx() throws Exception {
    Vertx vertx = Vertx.vertx();
    try {
      Promise<Void> hasNews = Promise.promise();
      vertx
          .deployVerticle(receiver(hasNews))
          .compose(id -> vertx.deployVerticle(sender()))
          .compose(id -> hasNews.future())
          .await(1, TimeUnit.MINUTES);
    } finally {
      vertx.close().await();
    }
    List<String> real = List.copyOf(seen);
    assertThat(real).contains("lima gets news[second@oslo, third@oslo, inbound@lima]");

    seen.clear();
    world.node("lima").deploy(receiver(Promise.promise()));
    world.node("oslo").deploy(sender());
    world.runUntilIdle();
    assertThat(seen).isEqualTo(real);
  }

  private void sendOnce(Handler<DeliveryContext<Object>> interceptor) {
    world.vertx().eventBus().addOutboundInterceptor(interceptor);
    world.node("lima").deploy(receiver(Promise.promise()));
    world.node("oslo").deploy(verticle(vertx -> {
      vertx.getOrCreateContext().put("name", "oslo");
      vertx.eventBus().send("lima", "one");
    }));
    world.runUntilIdle();
  }

  @Test
  @DisplayName("An interceptor sees a message that the network then loses")
  void lost() {
    world.network().cut("oslo", "lima");
    sendOnce(stamp("first"));
    assertThat(seen).containsExactly("first sees one in oslo");
  }

  @Test
  @DisplayName("A duplicate has the headers of its original, and is not intercepted again")
  void duplicated() {
    world.network().duplication(1);
    sendOnce(stamp("first"));
    assertThat(seen)
        .containsExactly(
            "first sees one in oslo", "lima gets one[first@oslo]", "lima gets one[first@oslo]");
  }

  @Test
  @DisplayName("A message that an interceptor has held back still takes the link of its sender")
  void heldBack() {
    List<DeliveryContext<Object>> held = new ArrayList<>();
    sendOnce(held::add);
    world.network().cut("oslo", "lima");
    world.onDrop((from, to, body, reason) -> seen.add(from + " loses " + body));
    held.get(0).next();
    world.runUntilIdle();
    assertThat(seen).containsExactly("oslo loses one");
  }
}
