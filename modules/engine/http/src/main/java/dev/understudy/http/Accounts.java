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
  private static final Path PROC = Path.of("/proc");
  private static final long ROOT = 0;

  /**
   * The other end of a connection.
   *
   * @param uid empty if its socket is closed, or the system does not name its owner
   * @param isUnmapped true if that uid stands for every account outside this process's user namespace
   */
  public record Caller(boolean isAllowed, OptionalLong uid, boolean isUnmapped) {
    /** Why a caller is not allowed, and what to do. */
    public String refusal() {
      if (isUnmapped) {
        return "this process cannot tell who calls, because its user namespace shows uid "
            + uid.orElseThrow() + " for every account that it does not map: run it and its callers"
            + " under another uid, or give all accounts full access with " + OPTION + "='*'";
      }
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
  private final OptionalLong overflowUid;
  private final BlockingQueue<Question> waiting = new LinkedBlockingQueue<>();

  // A thread of its own, so that a flood of connections delays no write to a disk. It ends when
  // idle.
  private final Executor reader = new ThreadPoolExecutor(
      0, 1, 1, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), Accounts::daemon);

  /** The accounts whose uid passes this test. */
  public Accounts(LongPredicate allowed) {
    this(allowed, SocketTable.ofThisMachine(), UserNamespace.overflowUid(PROC));
  }

  private Accounts(LongPredicate allowed, SocketTable table, OptionalLong overflowUid) {
    this.overflowUid = overflowUid;
    this.allowed = allowed.and(uid -> !isUnmapped(uid));
    this.table = table;
  }

  /**
   * The user of this process, root, and those that the variable {@code UNDERSTUDY_ALLOW_USERS} lists
   * by name or uid, with commas between them. {@code *} stands for all. A uid that may stand for an
   * account outside the user namespace is none of these.
   *
   * @throws UnknownAccountException if a name is that of no account
   */
  public static Accounts ofThisProcess() {
    return allowing(System.getenv().getOrDefault(OPTION, ""), SocketTable.ofThisMachine());
  }

  static Accounts allowing(String list, SocketTable table) {
    return allowing(list, table, PROC);
  }

  static Accounts allowing(String list, SocketTable table, Path proc) {
    Path status = proc.resolve("self/status");
    List<String> names =
        Stream.of(list.split("[,\\s]+")).filter(name -> !name.isEmpty()).toList();
    if (names.contains("*") || !Files.isReadable(status)) {
      return new Accounts(uid -> true, new SocketTable(List.of()), OptionalLong.empty());
    }
    Set<UserPrincipal> further = new HashSet<>();
    for (String name : names) {
      further.add(account(name).orElseThrow(() -> new UnknownAccountException(name)));
    }
    long own = ownUid(status);
    return new Accounts(
        uid -> uid == own
            || uid == ROOT
            || (!further.isEmpty()
                && account("" + uid).filter(further::contains).isPresent()),
        table,
        UserNamespace.overflowUid(proc));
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
      open.forEach(
          question -> question.answer().complete(new Caller(false, OptionalLong.empty(), false)));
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
        question.answer().complete(new Caller(true, OptionalLong.empty(), false));
      } else if (owners.get().containsKey(question.socket())) {
        long uid = owners.get().get(question.socket());
        question
            .answer()
            .complete(new Caller(allowed.test(uid), OptionalLong.of(uid), isUnmapped(uid)));
      }
    }
    open.removeIf(question -> question.answer().isDone());
  }

  private boolean isUnmapped(long uid) {
    return overflowUid.equals(OptionalLong.of(uid));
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
  private static long ownUid(Path status) {
    try (Stream<String> lines = Files.lines(status, StandardCharsets.ISO_8859_1)) {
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
