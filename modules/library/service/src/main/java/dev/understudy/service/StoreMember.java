package dev.understudy.service;

import dev.understudy.distributed.ClusterFile;
import dev.understudy.distributed.JoinOptions;
import dev.understudy.distributed.MemberProcess;
import java.nio.file.Path;

/** One member of the replicated store: its process, its node, HTTP and the operator's orders. */
public final class StoreMember {
  private final Path data;
  private final JoinOptions options;
  private final MemberHttp http;
  private final MemberOrders orders;
  private final Export export;
  private final MemberProcess process;

  /** Prepares a member of the cluster in this folder, with {@link #options}. */
  public StoreMember(Path data, JoinOptions options) {
    this.data = data;
    this.options = options;
    http = new MemberHttp(options);
    orders = new MemberOrders(options.name(), http);
    export = new Export(http);
    process = new MemberProcess(data, options)
        .withTerm(http::term)
        .serving(orders::open)
        .serving(export::serve)
        .serving(http::open);
  }

  /** The options for the protocol that the list names. A learner's node may use Raft's messages. */
  public static JoinOptions options(Path data, String name, ClusterFile list) {
    String protocol = list.protocol();
    return (OwnNode.runs(protocol) ? ProcessProtocol.RAFT : ProcessProtocol.named(protocol))
        .options(data, name, list);
  }

  /** Its process, to say when it ends and who hears of its roles. */
  public MemberProcess process() {
    return process;
  }

  /** Its HTTP interface. */
  public MemberHttp http() {
    return http;
  }

  /** Runs the protocol that the list names, like {@link MemberProcess#run}. */
  public String run(Runnable onReady) {
    if (OwnNode.runs(options.cluster().protocol())) {
      OwnNode own = OwnNode.in(data);
      return process.run(http.watching(() -> own.create(options.cluster().timeout())), onReady);
    }
    ProcessProtocol protocol = ProcessProtocol.named(options.cluster().protocol());
    return process.run(http.watching(() -> export.from(orders.node(protocol))), onReady);
  }
}
