package dev.understudy.text.zoo;

import dev.understudy.text.SimpleText;

/** T1 removed: all replicas number their characters under one name, as clones of one machine do. */
public final class SharesItsName extends SimpleText {
  public SharesItsName(String agent) {
    super("clone");
  }
}
