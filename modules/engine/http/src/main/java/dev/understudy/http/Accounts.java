package dev.understudy.http;

import dev.understudy.http.SocketTable.Socket;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongPredicate;
import java.util.stream.Stream;

/**
 * The accounts of this machine that a server on the loopback address serves. Where the system does
 * not name the owner of a socket, these are all accounts. Any thread may use it.
 */
public final class Accounts {
  private static final String OPTION = "UNDERSTUDY_ALLOW_USERS";
  private static final Path STATUS = Path.of("/proc/self/status");
  private static final long ROOT = 0;

  /**
   * The other end of a connection.
   *
   * @param uid empty if its socket is closed, or the system does not name its owner
   */
  public record Caller(boolean isAllowed, OptionalLong uid) {
    /** Why a caller is not allowed, and what to do. */
    public String refusal() {
      String who = uid.isPresent()
          ? "the caller has uid " + uid.getAsLong()
          : "the caller has no open socket on this machine";
      return "this process serves only its own user and root, and " + who
          + ": to give it full access, stop" + " the process and start it with " + OPTION + "="
          + (uid.isPresent() ? "" + uid.getAsLong() : "'*'");
    }
  }

  /** {@code UNDERSTUDY_ALLOW_USERS} has a name that no account has. */
  public static final class UnknownAccountException extends IllegalArgumentException {
    private static final long serialVersionUID = 1;

    UnknownAccountException(String name) {
      super(OPTION + " names '" + name
          + "', which is no account of this machine: give names or uids, separated by commas");
    }
  }

  private record Question(Socket socket, CompletableFuture<Caller> answer) {}

  private final LongPredicate allowed;
  private final SocketTable table;
  private final BlockingQueue<Question> waiting = new LinkedBlockingQueue<>();

  // A thread of its own, so that a flood of connections delays no write to a disk. It ends when
  // idle.
  private final Executor reader = new ThreadPoolExecutor(
      0, 1, 1, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), Accounts::daemon);

  /** The accounts whose uid passes this test. */
  public Accounts(LongPredicate allowed) {
    this(allowed, SocketTable.ofThisMachine());
  }

  Accounts(LongPredicate allowed, SocketTable table) {
    this.allowed = allowed;
    this.table = table;
  }

  /**
   * The user of this process, root, and those that the variable {@code UNDERSTUDY_ALLOW_USERS} lists
   * by name or uid, with commas between them. {@code *} stands for all.
   *
   * @throws UnknownAccountException if a name is that of no account
   */
  public static Accounts ofThisProcess() {
    return allowing(System.getenv().getOrDefault(OPTION, ""), SocketTable.ofThisMachine());
  }

  static Accounts allowing(String list, SocketTable table) {
    List<String> names =
        Stream.of(list.split("[,\\s]+")).filter(name -> !name.isEmpty()).toList();
    if (names.contains("*") || !Files.isReadable(STATUS)) {
      return new Accounts(uid -> true, new SocketTable(List.of()));
    }
    Set<UserPrincipal> further = new HashSet<>();
    for (String name : names) {
      further.add(account(name).orElseThrow(() -> new UnknownAccountException(name)));
    }
    long own = ownUid();
    return new Accounts(
        uid -> uid == own
            || uid == ROOT
            || (!further.isEmpty()
                && account("" + uid).filter(further::contains).isPresent()),
        table);
  }

  /** Looks up who has opened this connection. The result completes on another thread. */
  public CompletionStage<Caller> callerAt(InetSocketAddress remote, InetSocketAddress local) {
    Question question = new Question(new Socket(remote, local), new CompletableFuture<>());
    waiting.add(question);
    reader.execute(this::answerWaiting);
    return question.answer();
  }

  /** True if the owner of this file is one of these accounts, or if the system does not say. */
  public boolean includeOwnerOf(Path file) {
    try {
      return !file.getFileSystem().supportedFileAttributeViews().contains("unix")
          || allowed.test(Integer.toUnsignedLong((int) Files.getAttribute(file, "unix:uid")));
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  /** One pass over the table answers all that wait, because the table grows with their number. */
  private void answerWaiting() {
    List<Question> open = new ArrayList<>();
    waiting.drainTo(open);
    try {
      answer(open);
      answer(open); // a pass can skip a row while other sockets close
      open.forEach(question -> question.answer().complete(new Caller(false, OptionalLong.empty())));
    } catch (IOException | RuntimeException failed) {
      open.forEach(question -> question.answer().completeExceptionally(failed));
    }
  }

  /** Answers the questions that the table decides, and removes them from the list. */
  private void answer(List<Question> open) throws IOException {
    if (open.isEmpty()) {
      return;
    }
    Optional<Map<Socket, Long>> owners =
        table.ownersOf(open.stream().map(Question::socket).toList());
    for (Question question : open) {
      if (owners.isEmpty()) {
        question.answer().complete(new Caller(true, OptionalLong.empty()));
      } else if (owners.get().containsKey(question.socket())) {
        long uid = owners.get().get(question.socket());
        question.answer().complete(new Caller(allowed.test(uid), OptionalLong.of(uid)));
      }
    }
    open.removeIf(question -> question.answer().isDone());
  }

  private static Optional<UserPrincipal> account(String nameOrUid) {
    try {
      return Optional.of(FileSystems.getDefault()
          .getUserPrincipalLookupService()
          .lookupPrincipalByName(nameOrUid));
    } catch (IOException unknown) {
      return Optional.empty();
    }
  }

  /** The last of the four uids of a process is the one that owns its sockets. */
  private static long ownUid() {
    try (Stream<String> lines = Files.lines(STATUS, StandardCharsets.ISO_8859_1)) {
      String uids = lines.filter(line -> line.startsWith("Uid:")).findFirst().orElseThrow();
      return Long.parseLong(uids.strip().replaceFirst(".*\\s", ""));
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  private static Thread daemon(Runnable work) {
    Thread thread = new Thread(work, "understudy-accounts");
    thread.setDaemon(true);
    return thread;
  }
}
