package dev.understudy.zoo.fencing;

import java.util.function.IntUnaryOperator;

/**
 * Z13: counts one server less than there are, as a cluster does whose configured majority was not
 * raised when a node was added. If their number is even, half of them are enough then.
 */
public final class CountsOneServerLess implements IntUnaryOperator {
  @Override
  public int applyAsInt(int servers) {
    return servers - 1;
  }
}
