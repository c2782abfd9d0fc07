import dev.understudy.cluster.ClientMessage.Request;
import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;

/** Your store. README.md has the contract, and the design is yours. */
public class Store extends Node {
  @Override
  protected Handlers handlers() {
    return Handlers.of().on(Request.class, (client, request) -> {});
  }
}
