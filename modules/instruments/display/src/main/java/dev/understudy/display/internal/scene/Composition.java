package dev.understudy.display.internal.scene;

import dev.understudy.display.internal.markup.Palette;
import dev.understudy.display.internal.scene.Scene.Fold;
import dev.understudy.display.internal.scene.Scene.Kind;
import dev.understudy.display.internal.scene.Scene.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** A scene in which periodic messages are counted, and the moments that need a row. */
public record Composition(
    Scene scene,
    Set<Message> ticking,
    TreeSet<Long> moments,
    Set<Long> headlines,
    Optional<Message> highlighted) {

  public static Composition of(
      Scene all, Optional<Message> highlighted, List<Fold> gaps, Scene.Outside outside) {
    TreeSet<Long> moments = fixedMoments(all);
    Folding.Result folded = Folding.fold(
        all.messages(), highlighted, withEnds(moments, all.from(), all.to()), clients(all));
    List<Fold> folds = new ArrayList<>(folded.folds());
    folds.addAll(gaps);
    folds.forEach(f -> moments.addAll(List.of(f.from(), f.to())));
    Scene scene = all.folded(folded.drawn(), folds, outside);
    for (Message message : folded.drawn()) {
      moments.add(message.sent());
      if (message.fate() != Scene.Fate.IN_FLIGHT) {
        moments.add(message.end());
      }
    }
    return new Composition(scene, folded.ticking(), moments, headlines(scene), highlighted);
  }

  private static TreeSet<Long> fixedMoments(Scene scene) {
    TreeSet<Long> moments = new TreeSet<>();
    scene.marks().forEach(m -> moments.add(m.at()));
    scene.roles().stream().filter(Scene.Role::began).forEach(r -> moments.add(r.from()));
    scene.faults().forEach(f -> {
      add(moments, f.began(), f.from());
      add(moments, f.ended(), f.to());
    });
    scene.bands().forEach(b -> {
      add(moments, b.from() >= scene.from(), b.from());
      add(moments, b.to() <= scene.to(), b.to());
    });
    scene.calls().forEach(c -> {
      add(moments, c.began(), c.from());
      add(moments, c.result() != Scene.Result.OPEN, c.to());
    });
    return moments;
  }

  private static Set<Long> withEnds(Set<Long> moments, long from, long to) {
    TreeSet<Long> ends = new TreeSet<>(moments);
    ends.addAll(List.of(from, to));
    return ends;
  }

  private static Set<String> clients(Scene scene) {
    Set<String> clients = new TreeSet<>();
    scene.lanes().stream().filter(Scene.Lane::client).forEach(lane -> clients.addAll(lane.nodes()));
    return clients;
  }

  private static void add(Set<Long> moments, boolean happened, long at) {
    if (happened) {
      moments.add(at);
    }
  }

  private static Set<Long> headlines(Scene scene) {
    Set<Long> headlines = new TreeSet<>();
    scene.marks().stream()
        .filter(m -> m.kind() == Kind.NOTE || m.kind() == Kind.RESTART)
        .forEach(m -> headlines.add(m.at()));
    scene.roles().stream()
        .filter(r -> r.began() && Palette.isLeading(r.name()))
        .forEach(r -> headlines.add(r.from()));
    scene.faults().stream().filter(Scene.Fault::began).forEach(f -> headlines.add(f.from()));
    return headlines;
  }

  /** The time of each drawn event, in order. An arrow counts as its two ends. */
  public List<Long> eventTimes() {
    List<Long> times = new ArrayList<>();
    scene.messages().forEach(m -> times.addAll(List.of(m.sent(), m.end())));
    scene.roles().forEach(r -> times.add(r.from()));
    scene.faults().forEach(f -> times.addAll(List.of(f.from(), f.to())));
    scene.calls().forEach(c -> times.addAll(List.of(c.from(), c.to())));
    scene.marks().forEach(m -> times.add(m.at()));
    scene
        .bands()
        .forEach(b ->
            times.addAll(List.of(Math.max(scene.from(), b.from()), Math.min(scene.to(), b.to()))));
    times.sort(null);
    return times;
  }
}
