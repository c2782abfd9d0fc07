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
    return Handlers.of(BasketMessage.class)
        .on(Add.class, (shopper, add) -> {})
        .on(Remove.class, (shopper, remove) -> {})
        .on(Look.class, (shopper, look) -> {})
        .answers(Done.class, Items.class);
  }
}
