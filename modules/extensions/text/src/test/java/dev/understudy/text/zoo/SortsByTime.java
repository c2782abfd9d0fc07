package dev.understudy.text.zoo;

import dev.understudy.text.SharedText.CharId;
import dev.understudy.text.SharedText.Side;
import dev.understudy.text.SimpleText;

/**
 * Z22: attaches each character next to the one typed before it, not below it, and sorts them by time.
 * So do Logoot and LSEQ, which mix words that were typed at the same place.
 */
public final class SortsByTime extends SimpleText {
  private Insert last;

  public SortsByTime(String agent) {
    super(agent);
  }

  @Override
  protected Insert place(Insert insert) {
    boolean isTyping = last != null
        && insert.side() == Side.RIGHT
        && insert.parent().number() == last.id().number() + last.text().length() - 1
        && insert.parent().agent().equals(last.id().agent());
    last = isTyping ? new Insert(insert.id(), last.parent(), last.side(), insert.text()) : insert;
    return last;
  }

  @Override
  protected int compare(CharId one, CharId another) {
    int order = Integer.compare(one.number(), another.number());
    return order != 0 ? order : one.agent().compareTo(another.agent());
  }
}
