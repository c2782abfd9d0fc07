package dev.understudy.distributed;

import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.channels.ClosedChannelException;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateExpiredException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.logging.Logger;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;

/** Why messages do not arrive, in words for an operator. Any thread may use it. */
final class Troubles {
  private static final Logger LOG = Logger.getLogger(DistributedCluster.class.getName());
  private static final Duration QUIET = Duration.ofMinutes(1);
  private static final int MOST_WARNINGS = 10; // in that time

  private final Directory directory;
  private final boolean isMember;
  private final Map<String, InetSocketAddress> dialed = new ConcurrentHashMap<>(); // by member
  private final Map<String, Throwable> failures = new ConcurrentHashMap<>(); // by member
  private final Set<String> warned = new HashSet<>();
  private volatile Consumer<String> onClosed = member -> {};
  private long warnedSinceNanos = System.nanoTime();

  Troubles(Directory directory, boolean isMember) {
    this.directory = directory;
    this.isMember = isMember;
  }

  void onDial(String process, InetSocketAddress at) {
    if (directory.members().contains(process)) {
      dialed.put(process, at);
    }
  }

  void onHeard(String process) {
    failures.remove(process);
  }

  /** A message could not be written. A refusal by TLS says more than the reset that follows it. */
  void onFailure(String process, Throwable failure) {
    if (directory.members().contains(process)) {
      failures.merge(
          process,
          failure,
          (before, now) -> isRefusal(before) && !(now instanceof ConnectException) ? before : now);
    }
  }

  /** Sets who is told the name of a member when the connection to it has closed. */
  void whenClosed(Consumer<String> listener) {
    onClosed = listener;
  }

  void onClosed(InetSocketAddress remote) {
    dialed.forEach((member, at) -> {
      if (at.equals(remote)) {
        onClosed.accept(member);
      }
    });
  }

  /** True if the other machine has answered that no process listens at the port. */
  static boolean isNobodyListening(Throwable failure) {
    return causes(failure).reduce(failure, (outer, inner) -> inner) instanceof ConnectException root
        && !String.valueOf(root.getMessage()).contains("timed out");
  }

  /** A connection in either direction has failed. */
  void onBroken(InetSocketAddress remote, Throwable failure) {
    if (isRefusal(failure)) {
      dialed.forEach((member, at) -> {
        if (at.equals(remote)) {
          onFailure(member, failure);
        }
      });
      if (isMember) { // a client names the cause in the outcome of its operation
        warn("no connection with " + remote.getHostString() + ": " + words(failure));
      }
    }
  }

  /** Why this member was not reached since it was last heard; empty if nothing has failed. */
  Optional<String> with(String member) {
    return Optional.ofNullable(failures.get(member))
        .map(failure -> named(member) + ": " + words(failure));
  }

  /** False if the port of some member is known to be closed. */
  boolean mayAllListen() {
    return failures.values().stream().noneMatch(Troubles::isNobodyListening);
  }

  String named(String member) {
    return member + directory.addressOf(member).map(at -> " at " + at).orElse("");
  }

  /** The members that answer, but do not agree with this process about TLS. */
  List<String> refusing() {
    return directory.members().stream()
        .filter(member -> isRefusal(failures.get(member)))
        .toList();
  }

  /** Logs a warning, unless it has just been logged, or many others have. */
  synchronized void warn(String warning) {
    if (System.nanoTime() - warnedSinceNanos > QUIET.toNanos()) {
      warned.clear();
      warnedSinceNanos = System.nanoTime();
    }
    if (warned.size() < MOST_WARNINGS && warned.add(warning)) {
      LOG.warning(warning);
    }
  }

  /** A handshake also fails if the other process is paused or dies. That is no refusal. */
  private static boolean isRefusal(Throwable failure) {
    return causes(failure)
        .filter(SSLException.class::isInstance)
        .anyMatch(cause -> isPlainText(cause)
            || cause.getCause() instanceof GeneralSecurityException
            || String.valueOf(cause.getMessage()).matches(".*(certificate|unknown_ca).*"));
  }

  private static String words(Throwable failure) {
    Throwable root = causes(failure).reduce(failure, (outer, inner) -> inner);
    if (isPlainText(root)) {
      return "this process uses TLS and the other does not: give both the cluster's folder tls";
    } else if (root instanceof CertificateExpiredException) {
      return "its certificate has expired (" + root.getMessage()
          + "): renew it with ./lab cluster renew or at your own authority, and restart it";
    } else if (isRefusal(failure)) {
      return "TLS refused a certificate (" + root.getMessage()
          + "): both need an unexpired tls.crt from the authority in this cluster's ca.crt";
    } else if (failure instanceof SSLException && root instanceof ClosedChannelException) {
      return "it closed the connection during the TLS handshake, so it may run without TLS";
    } else if (root instanceof UnknownHostException) {
      return "its host name is unknown";
    } else if (root instanceof ConnectException) {
      return isNobodyListening(root) ? "nothing listens there" : "its machine does not answer";
    }
    return Objects.requireNonNullElse(root.getMessage(), "the connection was closed");
  }

  private static boolean isPlainText(Throwable failure) {
    return failure.getClass().getSimpleName().equals("NotSslRecordException");
  }

  private static Stream<Throwable> causes(Throwable failure) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause);
  }
}
