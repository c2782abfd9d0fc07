package dev.understudy.election.zoo;

import dev.understudy.election.TermBullyNode;
import java.time.Duration;

/** E3 removed: the next term is the latest one plus one, whoever takes it. */
public final class NextTerm extends TermBullyNode {
  public NextTerm(Duration timeout) {
    super(timeout);
  }

  @Override
  protected long nextTerm(long latest) {
    return latest + 1;
  }
}
