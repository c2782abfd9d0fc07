import dev.understudy.cluster.Node;
import dev.understudy.projects.basket.BasketSuite;

/** Hands your class to the judge. */
class BasketTrial extends BasketSuite {
  @Override
  protected Node newBasket() {
    return new Basket();
  }
}
