package dev.understudy.display.internal.scene;

import dev.understudy.display.internal.scene.Scene.Call;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Places overlapping calls on a lane next to each other, with the earliest on the lane. */
public final class Slots {
  private Slots() {}

  public static List<Call> assign(List<Call> calls, Function<String, ?> laneOfClient) {
    List<Call> placed = new ArrayList<>();
    Map<Object, List<Long>> endsByLane = new HashMap<>(); // of the last call in each slot
    calls.stream().sorted(Comparator.comparingLong(Call::from)).forEach(call -> {
      List<Long> ends =
          endsByLane.computeIfAbsent(laneOfClient.apply(call.client()), lane -> new ArrayList<>());
      int slot = 0;
      while (slot < ends.size() && ends.get(slot) > call.from()) {
        slot++;
      }
      if (slot == ends.size()) {
        ends.add(call.to());
      }
      ends.set(slot, call.to());
      placed.add(call.in(slot));
    });
    return placed;
  }
}
