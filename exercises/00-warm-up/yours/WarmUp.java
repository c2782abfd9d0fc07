import dev.understudy.cluster.Handlers;
import dev.understudy.cluster.Node;

/** A shelf that holds one toy. */
public final class WarmUp extends Node {
  /** Puts this toy on the shelf. It is also the answer to a look. */
  record Toy(String name) {}

  /** Asks what is on the shelf. */
  record Look() {}

  private Toy toy; // a crash clears every field

  private void onLook(String from, Look look) {
    // Step 1: remove the two slashes from the next line, and save this file.
    // reply(toy);
  }

  private void onToy(String from, Toy given) {
    toy = given;
    // Step 2: one line is missing here. Press h in the terminal for a hint.
  }

  @Override
  protected void onStart() {
    toy = load(Toy.class).orElse(new Toy("nothing"));
  }

  @Override
  protected Handlers handlers() {
    return Handlers.of().on(Look.class, this::onLook).on(Toy.class, this::onToy);
  }
}
