package dev.understudy.notebook.internal.trials;

import dev.understudy.notebook.CellOutput;
import dev.understudy.notebook.OutputListener;
import dev.understudy.notebook.internal.LiveFrames;
import dev.understudy.notebook.internal.OutputBudget;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/**
 * Collects what a cell prints and displays, up to a limit. Consecutive chunks of the same stream
 * become one output.
 */
public final class PrintedText implements OutputListener {
  private static final int MOST_CHARACTERS = 1_000_000;

  private final OutputBudget budget = new OutputBudget(MOST_CHARACTERS, this::append);
  private final Map<String, Consumer<CellOutput>> places = new HashMap<>(); // by id; each replaces
  private List<CellOutput> outputs = new CopyOnWriteArrayList<>();

  @Override
  public synchronized void onText(Source source, String text) {
    budget.print(source.jupyterName(), text);
  }

  @Override
  public synchronized void onDisplay(Map<String, String> content) {
    budget.display(content, fitting -> outputs.add(new CellOutput.Shown(fitting)));
  }

  @Override
  public synchronized void onDisplay(String id, Map<String, String> content) {
    List<CellOutput> ofCell = outputs;
    budget.display(content, fitting -> {
      int index = ofCell.size();
      ofCell.add(new CellOutput.Shown(fitting));
      places.put(id, newer -> ofCell.set(index, newer));
    });
  }

  @Override
  public synchronized void onUpdate(String id, Map<String, String> content) {
    if (places.containsKey(id)) {
      places.get(id).accept(new CellOutput.Shown(OutputBudget.fitted(LiveFrames.plain(content))));
    }
  }

  /** The output since the last call. Later updates of its values still show in this list. */
  public synchronized List<CellOutput> take() {
    List<CellOutput> taken = Collections.unmodifiableList(outputs);
    outputs = new CopyOnWriteArrayList<>();
    budget.reset();
    return taken;
  }

  /** Outputs as plain text. */
  public static String text(List<CellOutput> outputs) {
    StringBuilder text = new StringBuilder();
    for (CellOutput output : outputs) {
      if (output instanceof CellOutput.Printed printed) {
        text.append(printed.text());
      } else if (output instanceof CellOutput.Shown shown) {
        text.append(shown.content().get("text/plain")).append('\n');
      }
    }
    return text.toString();
  }

  private void append(String stream, String text) {
    int last = outputs.size() - 1;
    if (last >= 0
        && outputs.get(last) instanceof CellOutput.Printed before
        && before.stream().equals(stream)) {
      outputs.set(last, new CellOutput.Printed(stream, before.text() + text));
    } else {
      outputs.add(new CellOutput.Printed(stream, text));
    }
  }
}
