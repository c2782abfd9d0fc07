package dev.understudy.text.zoo;

import dev.understudy.text.SimpleText;
import java.util.function.Supplier;

/** T6 removed: takes a {@code char} for a character, as many editors did before there were emoji. */
public final class SplitsPairs extends SimpleText {
  public SplitsPairs(String agent) {
    super(agent);
  }

  @Override
  protected void refuseIf(boolean splitsPair, Supplier<String> message) {}
}
