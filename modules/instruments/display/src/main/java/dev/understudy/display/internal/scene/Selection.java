package dev.understudy.display.internal.scene;

import dev.understudy.cluster.trace.TraceEvent.FaultKind;
import dev.understudy.display.SpaceTimeDiagram;
import dev.understudy.display.internal.scene.Scene.Band;
import dev.understudy.display.internal.scene.Scene.Kind;
import dev.understudy.display.internal.scene.Scene.Message;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/** What the methods of a {@link SpaceTimeDiagram} have asked for. Only a fresh copy is changed. */
public final class Selection {
  public static final String DISK = "disk writes";
  public static final List<String> PARTS = List.of("calls", DISK, "notes", "roles");

  public Highlight highlight = Highlight.NONE;
  public Optional<Long> faultAt =
      Optional.empty(); // the time of a fault that is shown if there is room
  public boolean isCausesOnly;
  public boolean isInFull;
  public boolean isExcerpt;
  public final List<String> only = new ArrayList<>();
  public final List<String> without = new ArrayList<>();
  public final Map<String, String> laneOfNode = new LinkedHashMap<>();
  public final Map<Class<?>, Function<Object, String>> labels = new LinkedHashMap<>();
  public final List<Band> bands = new ArrayList<>();

  public Selection with(Consumer<Selection> change) {
    Selection copy = new Selection();
    copy.highlight = highlight;
    copy.faultAt = faultAt;
    copy.isCausesOnly = isCausesOnly;
    copy.isInFull = isInFull;
    copy.isExcerpt = isExcerpt;
    copy.only.addAll(only);
    copy.without.addAll(without);
    copy.laneOfNode.putAll(laneOfNode);
    copy.labels.putAll(labels);
    copy.bands.addAll(bands);
    change.accept(copy);
    return copy;
  }

  public boolean wants(Message m) {
    return (only.isEmpty() || only.contains(m.type()))
        && !without.contains(m.type())
        && !without.contains(m.from())
        && !without.contains(m.to());
  }

  public boolean wants(FaultKind kind) {
    return !without.contains(kind.words());
  }

  public boolean wants(Kind kind) {
    return switch (kind) {
      case NOTE -> !without.contains("notes");
      case SAVE, FLUSH -> !without.contains(DISK) && (only.isEmpty() || only.contains(DISK));
      case START -> only.isEmpty();
      default -> true;
    };
  }
}
