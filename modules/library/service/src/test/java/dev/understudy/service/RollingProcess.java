package dev.understudy.service;

import dev.understudy.cluster.Client;
import dev.understudy.cluster.Outcome;
import dev.understudy.distributed.ClusterFile;
import dev.understudy.distributed.DistributedCluster;
import dev.understudy.embedded.EmbeddedMember;
import dev.understudy.embedded.MemberBuilder;
import dev.understudy.raft.RaftClient;
import dev.understudy.raft.StateMachine;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

/**
 * A member or a client, of the key-value store or of an application. The class loader decides which
 * release of the library it uses, so orders and answers are plain texts.
 */
public final class RollingProcess implements BiFunction<String, String, String> {
  static final String APPLICATION = "notes";
  private static final Duration DEADLINE = Duration.ofMinutes(5); // so no write gives up

  /**
   * Keeps all notes, so that one which is lost or applied twice shows. It also keeps all keepsakes, so
   * that the digests of two members differ from the moment at which one of them misreads a value.
   */
  public static final class Notes implements StateMachine<Notes.Order, List<String>, Notes.State> {
    sealed interface Order {}

    record Add(String note) implements Order {}

    /** Answers with the first keepsake and this one, as the leader has them. */
    record Keep(Keepsake keepsake) implements Order {}

    record All() implements Order {}

    record State(List<String> notes, List<Keepsake> keepsakes) {}

    private List<String> notes = new ArrayList<>();
    private List<Keepsake> keepsakes = new ArrayList<>();

    @Override
    public List<String> apply(Order order) {
      return switch (order) {
        case Add(String note) -> {
          notes.add(note);
          yield List.of();
        }
        case Keep(Keepsake keepsake) -> {
          keepsakes.add(keepsake);
          yield List.of(keepsakes.getFirst().toString(), keepsake.toString());
        }
        case All() -> notes;
      };
    }

    @Override
    public boolean isReadOnly(Order order) {
      return order instanceof All;
    }

    @Override
    public State snapshot() {
      return new State(notes, keepsakes);
    }

    @Override
    public void restore(State state) {
      notes = new ArrayList<>(state.notes());
      keepsakes = new ArrayList<>(state.keepsakes());
    }
  }

  private final Path data;
  private final ClusterFile list;
  private final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
  private Runnable end = () -> {};
  private EmbeddedMember<Notes.Order, List<String>> member;
  private RaftClient<Notes.Order, List<String>> notes;
  private Client store;
  private volatile List<String> watched = List.of();

  public RollingProcess(Path data) {
    this.data = data;
    list = ClusterFile.read(data);
  }

  @Override
  public String apply(String order, String argument) {
    boolean isStore = !list.protocol().equals(APPLICATION);
    return String.valueOf(isStore ? asStore(order, argument) : asApplication(order, argument));
  }

  private Object asStore(String order, String argument) {
    return switch (order) {
      case "start" -> startStore(argument);
      case "connect" -> {
        var here = DistributedCluster.joinAsClient(data);
        end = here::close;
        store = here.cluster().join(here.newName(), Client.concurrent(DEADLINE, 1000));
        yield store;
      }
      case "add" -> valueOf(store.append("notes", argument + " "));
      case "fill" -> valueOf(store.put("ballast", argument));
      case "all" -> valueOf(store.get("notes"));
      default -> close();
    };
  }

  private Object asApplication(String order, String argument) {
    return switch (order) {
      case "start" -> {
        member = builder()
            .name(argument)
            .folder(data.resolve(argument))
            .start(vertx, new Notes())
            .await();
        end = () -> member.close().await();
        yield member;
      }
      case "connect" -> {
        notes = builder().connect(vertx, Notes.class).await();
        yield notes;
      }
      case "add" -> notes.submit(new Notes.Add(argument)).await();
      case "keep" ->
        notes.submit(new Notes.Keep(Keepsake.of(Integer.parseInt(argument)))).await();
      case "all" -> String.join(" ", notes.submit(new Notes.All()).await());
      case "ready" -> member.status().isReady();
      case "transfer" -> member.transfer(argument).map(true).otherwise(false).await();
      case "watch" -> member.watch(new Notes.All(), all -> watched = all).await();
      case "watched" -> String.join(" ", watched);
      case "versions" -> member.health().versions();
      default -> close();
    };
  }

  private Object startStore(String name) {
    StoreMember started = new StoreMember(data, StoreMember.options(data, name, list));
    CompletableFuture<String> reachable = new CompletableFuture<>();
    CompletableFuture<String> ended = CompletableFuture.supplyAsync(
        () -> started.run(() -> reachable.complete(name)), task -> new Thread(task).start());
    end = () -> {
      started.process().end("the test restarts it");
      ended.join();
    };
    return CompletableFuture.anyOf(reachable, ended).join();
  }

  private MemberBuilder builder() {
    return EmbeddedMember.inCluster(APPLICATION)
        .members(list.members().entrySet().stream()
            .map(Object::toString)
            .collect(Collectors.joining(",")))
        .timeout(list.timeout())
        .deadline(DEADLINE)
        .operator("secret")
        .options(raft -> raft.withSnapshotEvery(8));
  }

  private static String valueOf(Future<Outcome<String>> call) {
    if (call.await() instanceof Outcome.Ok<String> ok) {
      return ok.value();
    }
    throw new IllegalStateException(call.result().toString());
  }

  private Object close() {
    end.run();
    return vertx.close().await();
  }
}
