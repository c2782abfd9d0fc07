import dev.understudy.coach.TrialOf;
import dev.understudy.crdt.suite.BasketLawsSuite;

/** Hands your tests to the suite, which runs them on right and broken baskets. */
@TrialOf("22")
class BasketLawsTrial extends BasketLawsSuite {
  @Override
  protected Class<?> tests() {
    return BasketLaws.class;
  }
}
