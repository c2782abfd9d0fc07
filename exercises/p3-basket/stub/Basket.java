import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;
import dev.understudy.projects.basket.BasketMessage;
import dev.understudy.projects.basket.BasketMessage.Add;
import dev.understudy.projects.basket.BasketMessage.Done;
import dev.understudy.projects.basket.BasketMessage.Items;
import dev.understudy.projects.basket.BasketMessage.Look;
import dev.understudy.projects.basket.BasketMessage.Remove;

/** One region's copy of the basket. The contract is in README.md; the design is yours. */
public class Basket extends Node {
  @Override
  protected Handlers handlers() {
    return Handlers.of().on(BasketMessage.class, this::onRequest);
  }

  private void onRequest(String shopper, BasketMessage message) {
    switch (message) {
      case Add add -> {}
      case Remove remove -> {}
      case Look look -> {}
      case Done _, Items _ -> {} // answers, which only shoppers get
    }
  }
}
