package dev.understudy.display.internal.live;

/** The measures that all painters of a live picture share, in pixels. */
public final class FrameSize {
  public static final double WIDTH = 800;
  public static final double MARGIN = 10;
  public static final double TEXT =
      16; // the smallest size, which a lecture hall must be able to read

  private FrameSize() {}
}
