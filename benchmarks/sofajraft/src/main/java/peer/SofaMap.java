package peer;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Iterator;
import com.alipay.sofa.jraft.JRaftUtils;
import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.RaftGroupService;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.core.StateMachineAdapter;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.entity.Task;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.rpc.RaftRpcServerFactory;
import com.alipay.sofa.jraft.rpc.RpcContext;
import com.alipay.sofa.jraft.rpc.RpcProcessor;
import com.alipay.sofa.jraft.rpc.RpcServer;
import com.alipay.sofa.jraft.rpc.impl.BoltRpcServer;
import java.io.IOException;
import java.io.Serializable;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;

/** The map of {@code EmbeddedMap} on SOFAJRaft, with the same arguments. It takes no snapshots. */
public final class SofaMap extends StateMachineAdapter {
  /** A command: the length of the key in one byte, the key, and the value. */
  public static final class Put implements Serializable {
    byte[] bytes;
  }

  /** The previous value, or an error. */
  public static final class Reply implements Serializable {
    byte[] previous = new byte[0];
    String error;
  }

  private record Answer(RpcContext call, Reply reply) implements Closure {
    @Override
    public void run(Status status) {
      reply.error = status.isOk() ? null : status.toString();
      call.sendResponse(reply);
    }
  }

  private final Map<String, String> map = new HashMap<>();
  private volatile Node node;

  @Override
  public void onApply(Iterator entries) {
    for (; entries.hasNext(); entries.next()) {
      byte[] put = new byte[entries.getData().remaining()];
      entries.getData().duplicate().get(put);
      int end = 1 + put[0]; // of the key
      String previous =
          map.put(new String(put, 1, put[0], UTF_8), new String(put, end, put.length - end, UTF_8));
      if (entries.done() instanceof Answer answer) {
        answer.reply().previous = previous == null ? new byte[0] : previous.getBytes(UTF_8);
        answer.run(Status.OK());
      }
    }
  }

  /** Runs one member until its input ends. */
  public static void main(String[] arguments) throws IOException {
    PeerId self = JRaftUtils.getPeerId(arguments[0].split(",")[Integer.parseInt(arguments[1])]);
    SofaMap machine = new SofaMap();
    NodeOptions options = new NodeOptions(); // it syncs its log by default
    options.getRaftOptions().setSyncMeta(true);
    options.getRaftOptions().setEnableLogEntryChecksum(true);
    options.setFsm(machine);
    options.setInitialConf(JRaftUtils.getConfiguration(arguments[0]));
    options.setLogUri(arguments[2] + "/log");
    options.setRaftMetaUri(arguments[2] + "/meta");
    RpcServer server =
        new BoltRpcServer(new com.alipay.remoting.rpc.RpcServer(self.getIp(), self.getPort(), true));
    RaftRpcServerFactory.addRaftRequestProcessors(server);
    server.registerProcessor(new RpcProcessor<Put>() {
      @Override
      public String interest() {
        return Put.class.getName();
      }

      @Override
      public void handleRequest(RpcContext call, Put put) {
        machine.node.apply(new Task(ByteBuffer.wrap(put.bytes), new Answer(call, new Reply())));
      }
    });
    machine.node = new RaftGroupService("map", self, options, server).start();
    System.in.read();
    Runtime.getRuntime().halt(0);
  }
}
