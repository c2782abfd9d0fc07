package dev.understudy.display.internal.diagram;

import dev.understudy.display.internal.markup.Palette;
import dev.understudy.display.internal.scene.Scene;
import dev.understudy.display.internal.scene.Scene.Kind;
import dev.understudy.display.internal.scene.Scene.Lane;
import dev.understudy.display.internal.scene.Scene.Message;
import dev.understudy.display.internal.scene.Selection;
import dev.understudy.display.internal.scene.Slots;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Removes the lanes of a scene that are not wanted or idle, and lets helper nodes share one. */
final class LaneChooser {
  private static final int STAR = 1_000_000; // has an end of the highlighted arrow
  private static final int LEAD = 10_000; // leads, crashes or holds a lease

  private final Scene scene;
  private final Selection selection;
  private final Optional<Message> highlighted;
  private final Map<String, Integer> weights = new HashMap<>();

  LaneChooser(Scene scene, Selection selection, Optional<Message> highlighted) {
    this.scene = scene;
    this.selection = selection;
    this.highlighted = highlighted;
    highlighted.ifPresent(m -> weigh(List.of(m.from(), m.to()), STAR));
    scene.messages().forEach(m -> weigh(List.of(m.from(), m.to()), 1));
    scene.calls().forEach(c -> weigh(List.of(c.client()), 3));
    scene.bands().forEach(b -> weigh(List.of(b.node()), LEAD));
    scene.marks().forEach(m -> weigh(List.of(m.lane()), m.kind() == Kind.NOTE ? 1 : 0));
    scene
        .roles()
        .forEach(
            r -> weigh(List.of(r.node()), Palette.isLeading(r.name()) ? LEAD : r.began() ? 3 : 0));
    scene.faults().forEach(f -> weigh(f.nodes(), FaultPainter.isNarrow(f.kind()) ? LEAD : 0));
  }

  private void weigh(List<String> nodes, int weight) {
    nodes.forEach(node -> weights.merge(node, weight, Integer::sum));
  }

  private int weight(Lane lane) {
    return lane.nodes().stream()
        .mapToInt(node -> weights.getOrDefault(node, 0))
        .max()
        .orElse(0);
  }

  /** Changes the scene, and says which nodes have no lane of their own now. */
  List<String> choose(boolean isPart, int most) {
    List<Lane> lanes = scene.lanes();
    List<String> gone = new ArrayList<>();
    remove(lane -> selection.without.contains(lane.name()) && weight(lane) < STAR, gone);
    groups(selection.laneOfNode).forEach(this::share);
    boolean isStrict = selection.isCausesOnly || !selection.only.isEmpty();
    if (lanes.stream().anyMatch(lane -> weight(lane) > 0)) {
      remove(lane -> weight(lane) == 0 && (isStrict || (isPart && lane.client())), gone);
      remove(lane -> weight(lane) == 0 && lanes.size() > most, gone);
    }
    Map<String, String> families = new HashMap<>(); // observer-1 and observer-2 are "observers"
    lanes.stream()
        .filter(lane -> weight(lane) < LEAD && lane.name().matches(".*\\p{L}-?\\d+"))
        .forEach(lane -> families.put(lane.name(), family(lane.name())));
    groups(families).forEach((name, family) -> {
      long clients = lanes.stream().filter(Lane::client).count();
      if (isCluster(name)) { // its busiest members keep their lanes, next to two for clients
        shareLeast("others", lane -> !lane.client(), most + (int) Math.max(0, clients - 2));
      } else if (lanes.size() > most && family.size() > 1) {
        share(name, family);
      }
    });
    shareLeast("clients", Lane::client, most);
    shareLeast("others", lane -> !lane.client(), most);
    tidy();
    return gone;
  }

  private static String family(String node) {
    return node.replaceFirst("-?\\d+$", "s");
  }

  /** True if most of the servers belong to this family, so that they are no helpers. */
  private boolean isCluster(String family) {
    List<String> servers = scene.lanes().stream()
        .filter(lane -> !lane.client())
        .flatMap(lane -> lane.nodes().stream())
        .toList();
    return 3 * servers.stream().filter(node -> family(node).equals(family)).count()
        > 2L * servers.size();
  }

  private void shareLeast(String name, Predicate<Lane> kind, int most) {
    List<Lane> least = scene.lanes().stream()
        .filter(lane -> kind.test(lane) && weight(lane) < STAR)
        .sorted(Comparator.comparingInt(this::weight))
        .limit(Math.max(0, scene.lanes().size() - most + 1))
        .toList();
    if (least.size() > 1) {
      share(name, scene.lanes().stream().filter(least::contains).toList());
    }
  }

  /** From the last lane to the first, so that members go after those who joined later. */
  private void remove(Predicate<Lane> test, List<String> gone) {
    int end = gone.size();
    for (int i = scene.lanes().size() - 1; i >= 0; i--) {
      if (test.test(scene.lanes().get(i))) {
        gone.add(end, scene.lanes().remove(i).name());
      }
    }
  }

  private Map<String, List<Lane>> groups(Map<String, String> names) {
    Map<String, List<Lane>> groups = new LinkedHashMap<>();
    scene.lanes().stream()
        .filter(lane -> names.containsKey(lane.name()))
        .forEach(lane -> groups
            .computeIfAbsent(names.get(lane.name()), name -> new ArrayList<>())
            .add(lane));
    return groups;
  }

  private void share(String name, List<Lane> group) {
    int place = scene.lanes().indexOf(group.get(0));
    scene.lanes().removeAll(group);
    List<String> nodes = group.stream().flatMap(lane -> lane.nodes().stream()).toList();
    scene.lanes().add(place, new Lane(name, group.stream().allMatch(Lane::client), nodes));
  }

  /** Removes what has no lane any more, or cannot be told apart on a shared one. */
  private void tidy() {
    Map<String, Lane> of = new HashMap<>();
    scene.lanes().forEach(lane -> lane.nodes().forEach(node -> of.put(node, lane)));
    Predicate<String> isOwn = node -> of.containsKey(node) && !of.get(node).isShared();
    scene
        .messages()
        .removeIf(m -> !m.equals(highlighted.orElse(null))
            && !isOwn.test(m.from())
            && of.get(m.from()).equals(of.get(m.to())));
    scene.roles().removeIf(r -> !isOwn.test(r.node()));
    scene.marks().removeIf(m -> !isOwn.test(m.lane()));
    scene.calls().removeIf(c -> !of.containsKey(c.client()));
    scene.bands().removeIf(b -> !of.containsKey(b.node()));
    scene
        .faults()
        .removeIf(f -> !f.nodes().isEmpty() && f.nodes().stream().noneMatch(of::containsKey));
    scene
        .faults()
        .replaceAll(f -> f.on(f.nodes().stream().filter(of::containsKey).toList()));
    List<Scene.Call> calls = Slots.assign(scene.calls(), of::get);
    scene.calls().clear();
    scene.calls().addAll(calls);
  }
}
