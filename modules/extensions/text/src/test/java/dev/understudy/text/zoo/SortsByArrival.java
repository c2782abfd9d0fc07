package dev.understudy.text.zoo;

import dev.understudy.text.SharedText.CharId;
import dev.understudy.text.SimpleText;

/** T1 removed: what was typed at the same place at the same time stays in the order of its arrival. */
public final class SortsByArrival extends SimpleText {
  public SortsByArrival(String agent) {
    super(agent);
  }

  @Override
  protected int compare(CharId one, CharId another) {
    return 0;
  }
}
