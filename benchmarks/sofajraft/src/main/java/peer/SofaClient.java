package peer;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.alipay.sofa.jraft.JRaftUtils;
import com.alipay.sofa.jraft.RouteTable;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.option.CliOptions;
import com.alipay.sofa.jraft.rpc.impl.cli.CliClientServiceImpl;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Sets a key, and gets its previous value. It retries nothing, because that could apply it twice. */
public final class SofaClient implements BiFunction<String, String, CompletionStage<?>> {
  /** It warns that it cannot open a StringBuilder, and none is sent. */
  private static final Logger HESSIAN = Logger.getLogger("com.caucho.hessian");

  private final RouteTable routes = RouteTable.getInstance();
  private final CliClientServiceImpl service = new CliClientServiceImpl();

  /** Takes the addresses of the members, with commas between them. */
  public SofaClient(String members) {
    HESSIAN.setLevel(Level.SEVERE);
    routes.updateConfiguration("map", JRaftUtils.getConfiguration(members));
    service.init(new CliOptions());
  }

  @Override
  public CompletionStage<?> apply(String key, String value) {
    CompletableFuture<String> previous = new CompletableFuture<>();
    SofaMap.Put put = new SofaMap.Put();
    put.bytes = ((char) key.length() + key + value).getBytes(UTF_8);
    try {
      if (routes.selectLeader("map") == null) {
        routes.refreshLeader(service, "map", 1000);
      }
      PeerId leader = routes.selectLeader("map");
      service.getRpcClient().invokeAsync(leader.getEndpoint(), put, (answer, failure) -> {
        if (answer instanceof SofaMap.Reply reply && reply.error == null) {
          previous.complete(new String(reply.previous, UTF_8));
        } else {
          previous.completeExceptionally(
              answer instanceof SofaMap.Reply reply ? new IOException(reply.error) : failure);
        }
      }, 10_000);
    } catch (Exception noLeader) {
      previous.completeExceptionally(noLeader);
    }
    return previous;
  }
}
