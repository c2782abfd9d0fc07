package dev.understudy.sockets.internal.agent;

import java.lang.classfile.constantpool.MemberRefEntry;
import java.util.EnumSet;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The ways in which a {@link Redirection} rewrites a call, each with the calls that it applies to.
 * Outside a world every rewritten call still calls the very method that it called before, with the
 * same arguments, so that a mock of that method sees no difference.
 */
@SuppressWarnings("ImmutableEnumChecker") // its lists are immutable
public enum Rule {
  /** {@code Ambient} has a method of this name, which takes the receiver first. */
  REPLACE(
      "java/lang/System.(nanoTime|currentTimeMillis)\\(.*",
      "java/time/Instant.now\\(\\).*",
      "java/lang/Math.random\\(.*",
      "java/util/UUID.randomUUID\\(.*",
      "java/util/concurrent/CompletableFuture.(or|completeOn)Timeout\\(.*",
      "java/lang/ref/Cleaner.register\\(.*",
      "io/netty/util/concurrent/Ticker.systemTicker\\(.*",
      "io/vertx/core/DeploymentOptions.getThreadingModel\\(.*"),
  DRAW("java/(util/Random|util/concurrent/ThreadLocalRandom|security/SecureRandom)"
      + ".(next[A-Z]\\w+|ints|longs|doubles)\\([^L)]*\\).*"),
  /** A clock is exchanged where it is read, because it may be older than the world or the agent. */
  EXCHANGE_CLOCK(
      "java/time/(Clock|InstantSource).(instant|millis)\\(\\).*",
      "java/time/.*.(now|dateNow)\\(Ljava/time/Clock;\\).*"),
  /** The call takes place, and a world then corrects its result. */
  CORRECT_RESULT(
      "java/time/.*.now\\((Ljava/time/ZoneId;)?\\).*",
      "java/util/(Gregorian)?Calendar.getInstance\\(.*",
      "java/util/SplittableRandom.<init>\\(\\)V"),
  /** The constructor runs, and a world then sets the time or the seed of the object. */
  CORRECT_OBJECT(
      "java/util/(Random|Date).<init>\\(\\)V",
      "java/util/GregorianCalendar.<init>\\((L[^;]*;)?\\)V"),
  /** A {@code Call} that belongs to the simulated process, and not to the JVM. */
  EXIT("java/lang/(System|Runtime).(exit|halt|(add|remove)ShutdownHook)\\(.*"),
  /** Like {@link #REPLACE}, for calls that would ask the machine's resolver. */
  RESOLVE(
      "java/net/InetAddress.get(ByName|AllByName|LocalHost|HostName|CanonicalHostName)\\(.*",
      "java/net/InetSocketAddress.getHostName\\(.*"),
  RESOLVE_ARGUMENT("java/net/InetSocketAddress.<init>\\(Ljava/lang/String;I\\)V"),
  CHECK_URL("java/net/URL.open(Connection|Stream)\\(\\).*"),
  REFUSE(
      "java/net/(Server|Datagram|Multicast)?Socket.<init>.*",
      "java/nio/channels/\\w*(Socket|Datagram)Channel.open\\(.*",
      "java/nio/channels/spi/SelectorProvider.open\\w+Channel\\(.*",
      "javax/net/(ssl/)?\\w*SocketFactory.create\\w*Socket\\(.*",
      "java/net/http/HttpClient.send.*",
      "io/vertx/core/Vertx.(vertx|builder)\\(.*"),
  /** A {@code HandOff}. Any class may be a thread or a pool. */
  HAND_OFF(
      ".*\\.start\\(\\)V",
      "java/util/concurrent/\\w*(Executor|ExecutorService|Pool).(execute|submit|invoke|schedule).*",
      ".*\\.(execute|submit|schedule\\w*)\\(Ljava/(lang/Runnable|util/concurrent/Callable);.*",
      ".*\\.fork\\(\\)Ljava/util/concurrent/ForkJoinTask;",
      "java/util/concurrent/Complet(ableFuture|ionStage).(\\w+Async|delayedExecutor)\\(.*",
      "java/util/concurrent/locks/LockSupport.unpark\\(.*",
      "io/netty/util/(HashedWheel)?Timer.newTimeout\\(.*",
      "kotlinx/coroutines/\\w*Dispatcher.dispatch\\(.*"),
  /** Ends a pool, or asks whether it has ended. Each process has its own answer. */
  SHUT_DOWN(
      ".*\\.(shutdown\\(\\)V|shutdownNow\\(\\)Ljava/util/List;|is(Shutdown|Terminated)\\(\\)Z)"),

  /** A call that is {@code Waiting}. */
  WAIT(
      "java/util/concurrent/\\w*(Future|Task).(get|join)\\(.*",
      "java/util/concurrent/\\w*(Latch|Semaphore|Queue|Deque|Service|Executor|Pool)"
          + ".((await\\w*|acquire\\w*|take\\w*|put\\w*|transfer|close)\\("
          + "|(poll\\w*|tryAcquire|offer\\w*)\\((I|Ljava/lang/Object;)?J).*",
      "java/util/concurrent/(CyclicBarrier.await|Phaser.arriveAndAwait|Exchanger.exchange|locks/Condition.await).*",
      "java/util/concurrent/locks/[\\w$]*Lock"
          + ".((lock|readLock|writeLock)(Interruptibly)?\\(\\)[VJ]|try\\w*Lock\\(J.*)",
      "java/lang/(Object.wait|Thread.join)\\(.*",
      "io/vertx/core/\\w+.await\\(.*",
      "java/(lang/Thread|util/concurrent/TimeUnit).sleep\\(.*",
      "java/util/concurrent/locks/LockSupport.park(Nanos|Until)?\\(.*"),
  /** Another way to a thread, or a change of a file. */
  PERMIT(
      "java/lang/Thread(\\$Builder.*.start|.startVirtualThread)\\(.*",
      "java/util/concurrent/SubmissionPublisher.(submit|offer)\\(.*",
      "java/util/Timer.schedule.*",
      "java/nio/file/Files.(write|create|delete|move|newOutputStream|newBufferedWriter).*",
      "java/io/File(OutputStream|Writer).<init>\\(Ljava/(lang/String|io/File);.*");

  private static final Pattern OF_ANY_CLASS =
      Pattern.compile("start|execute|submit|schedule\\w*|fork|newTimeout|dispatch|await"
          + "|shutdown(Now)?|isShutdown|isTerminated");

  public final List<String> patterns;
  private final Pattern calls;

  Rule(String... patterns) {
    this.patterns = List.of(patterns);
    calls = Pattern.compile(String.join("|", patterns));
  }

  /** The rule for a call from a class, or null. */
  static Rule of(String caller, MemberRefEntry method) {
    String owner = method.owner().asInternalName();
    String name = method.name().stringValue();
    if (!owner.startsWith("java")
        && !OF_ANY_CLASS.matcher(name).matches()
        && !owner.endsWith("Ticker")
        && !owner.endsWith("Options")
        && !owner.endsWith("/Vertx")) {
      return null;
    }
    // Netty's pools and leak detector draw by the state of the whole JVM, and not of one world.
    boolean keepsChance = caller.startsWith("io/netty/") && !caller.startsWith("io/netty/handler/");
    String call = owner + "." + name + method.type().stringValue();
    for (Rule rule : keepsChance ? EnumSet.range(RESOLVE, REFUSE) : EnumSet.allOf(Rule.class)) {
      if (rule.calls.matcher(call).matches()) {
        // The threads and files of Vert.x are confined in other ways.
        return rule.compareTo(HAND_OFF) >= 0 && caller.matches("io/(vertx|netty)/.*") ? null : rule;
      }
    }
    return null;
  }

  /** True for the rules about the network. */
  boolean confines() {
    return compareTo(RESOLVE) >= 0 && compareTo(REFUSE) <= 0;
  }
}
