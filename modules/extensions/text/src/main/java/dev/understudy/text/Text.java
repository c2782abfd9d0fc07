package dev.understudy.text;

import static dev.understudy.text.SharedText.require;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Fugue for long texts: the tree of {@link SimpleText}, in which a node is a run of characters.
 *
 * <p>People type words, not characters. A run consists of consecutive characters of one agent, each
 * the right child of the one before it. Left children are attached to its first character only, and
 * other right children to its last one: where something is inserted, the run is cut in two.
 *
 * <p>A {@link SplayTree} holds the runs in text order, weighted with their visible characters. So an
 * edit takes O(log n) for n runs (amortised).
 */
public final class Text implements SharedText {

  private static final class Run {
    final Agent agent;
    final int start; // the number of the first character
    final CharId parent; // of the first character
    final Side side;
    final int arrival; // sorts the runs so that each one comes after those that it depends on
    int length;
    boolean isDeleted;
    final TreeMap<CharId, Run> leftChildren = new TreeMap<>();
    TreeMap<CharId, Run> rightChildren = new TreeMap<>();
    SplayTree.Entry<Run> place;

    Run(Agent agent, int start, int length, CharId parent, Side side, int arrival) {
      this.agent = agent;
      this.start = start;
      this.length = length;
      this.parent = parent;
      this.side = side;
      this.arrival = arrival;
    }

    int end() {
      return start + length;
    }

    int visibleLength() {
      return isDeleted ? 0 : length;
    }

    CharId first() {
      return new CharId(agent.name, start);
    }

    CharId last() {
      return new CharId(agent.name, end() - 1);
    }

    /** Whether both runs are parts of one that was split. */
    boolean continues(Run other) {
      return agent == other.agent
          && start == other.end()
          && side == Side.RIGHT
          && parent.equals(other.last());
    }
  }

  private static final class Agent {
    final String name;
    final StringBuilder text = new StringBuilder(); // by number; a deletion stands as a space
    final TreeMap<Integer, Run> runs = new TreeMap<>(); // by start
    final List<Arrived> deletions = new ArrayList<>();

    Agent(String name) {
      this.name = name;
    }
  }

  private record Arrived(int arrival, Operation operation) {}

  private final String agent;
  private final SortedMap<String, Agent> agents = new TreeMap<>(); // those that edited something
  private final Run root = new Run(new Agent(""), 0, 1, null, null, 0);
  private final SplayTree<Run> order = new SplayTree<>();
  private int arrivals;

  /** Creates an empty text. No two replicas may have the same agent name. */
  public Text(String agent) {
    this.agent = agent;
    root.isDeleted = true;
    root.place = order.addFirst(root, 0);
  }

  // Local edits

  /** Chooses the parent as {@link SimpleText#insert} does. */
  @Override
  public List<Operation> insert(int position, String text) {
    Positions.check(position, 0, order.total());
    if (text.isEmpty()) {
      return List.of();
    }
    Run left = runBefore(position);
    Run parent = left.rightChildren.isEmpty() ? left : order.next(left.place).value;
    CharId id = new CharId(agent, known(agent));
    Insert insert = parent == left
        ? new Insert(id, left.last(), Side.RIGHT, text)
        : new Insert(id, parent.first(), Side.LEFT, text);
    add(insert, parent);
    return List.of(insert);
  }

  @Override
  public List<Operation> delete(int position, int length) {
    Positions.check(position, length, order.total());
    runBefore(position);
    runBefore(position + length);
    CharId id = new CharId(agent, known(agent));
    List<Operation> deletes = new ArrayList<>();
    for (int rest = length; rest > 0; ) {
      Run run = order.at(position).value;
      rest -= run.length;
      Delete.add(id, run.first(), run.length, deletes);
      delete(run);
    }
    deletes.forEach(this::recordDelete);
    return deletes;
  }

  /** Makes a run end at this position of the visible text, and returns it. */
  private Run runBefore(int position) {
    if (position == 0) {
      return root;
    }
    Run run = order.at(position - 1).value;
    cut(run, run.start + position - order.position(run.place));
    return run;
  }

  // Operations of other replicas

  @Override
  public void apply(Operation operation) {
    int known = known(operation.id().agent());
    require(operation.id().number() <= known, () -> "an earlier one is missing: " + operation);
    if (operation.end() <= known) {
      return;
    }
    switch (operation) {
      case Insert insert -> {
        Insert rest = insert.from(known);
        CharId parent = rest.parent();
        cut(run(parent), rest.side() == Side.LEFT ? parent.number() : parent.number() + 1);
        add(rest, run(parent));
      }
      case Delete delete -> {
        List<Run> runs = runs(delete); // refuses before anything changes
        cut(runs.get(runs.size() - 1), delete.last().number() + 1);
        cut(runs.get(0), delete.first().number());
        for (CharId id = delete.first(); id.number() <= delete.last().number(); ) {
          Run run = run(id);
          id = new CharId(id.agent(), run.end());
          delete(run);
        }
        recordDelete(delete);
      }
    }
  }

  /** The next number of this agent. */
  private int known(String name) {
    Agent agent = agents.get(name);
    return agent == null ? 0 : agent.text.length();
  }

  /** The run that contains this character. */
  private Run run(CharId id) {
    if (id.equals(CharId.ROOT)) {
      return root;
    }
    Agent agent = agents.get(id.agent());
    Map.Entry<Integer, Run> run = agent == null ? null : agent.runs.floorEntry(id.number());
    boolean isKnown = run != null && id.number() < run.getValue().end();
    require(isKnown, () -> "an earlier operation is missing, the one that inserts " + id);
    return run.getValue();
  }

  /** The runs with the characters that this deletes. */
  private List<Run> runs(Delete delete) {
    List<Run> runs = new ArrayList<>();
    for (CharId id = delete.first(); id.number() <= delete.last().number(); ) {
      Run run = run(id);
      runs.add(run);
      id = new CharId(id.agent(), run.end());
    }
    return runs;
  }

  // Runs

  private void add(Insert insert, Run parent) {
    Agent agent = agents.computeIfAbsent(insert.id().agent(), Agent::new);
    int start = agent.text.length();
    int length = insert.text().length();
    agent.text.append(insert.text());
    Run run = new Run(agent, start, length, insert.parent(), insert.side(), ++arrivals);
    if (run.continues(parent) && parent.rightChildren.isEmpty() && !parent.isDeleted) {
      parent.length += length;
      order.setWeight(parent.place, parent.length);
    } else {
      run.place = order.addAfter(attach(run, parent).place, run, length);
      agent.runs.put(start, run);
    }
  }

  /** Makes a run a child, and returns the run that it follows in the text. */
  private Run attach(Run run, Run parent) {
    boolean isLeft = run.side == Side.LEFT;
    TreeMap<CharId, Run> siblings = isLeft ? parent.leftChildren : parent.rightChildren;
    Map.Entry<CharId, Run> smaller = siblings.lowerEntry(run.first());
    Run previous = parent;
    if (smaller != null) {
      previous = lastDescendant(smaller.getValue());
    } else if (isLeft) {
      previous = order.previous(firstDescendant(parent).place).value;
    }
    siblings.put(run.first(), run);
    return previous;
  }

  private static Run firstDescendant(Run run) {
    while (!run.leftChildren.isEmpty()) {
      run = run.leftChildren.firstEntry().getValue();
    }
    return run;
  }

  private static Run lastDescendant(Run run) {
    while (!run.rightChildren.isEmpty()) {
      run = run.rightChildren.lastEntry().getValue();
    }
    return run;
  }

  /** Makes a run end before the character of this number. The rest becomes a run of its own. */
  private void cut(Run run, int number) {
    if (number == run.start || number == run.end()) {
      return;
    }
    boolean splitsPair = Character.isHighSurrogate(run.agent.text.charAt(number - 1));
    require(!splitsPair, () -> "inside a surrogate pair: " + run.agent.name + " " + number);
    CharId parent = new CharId(run.agent.name, number - 1);
    Run rest = new Run(run.agent, number, run.end() - number, parent, Side.RIGHT, run.arrival);
    rest.isDeleted = run.isDeleted;
    rest.rightChildren = run.rightChildren;
    run.rightChildren = new TreeMap<>();
    run.rightChildren.put(rest.first(), rest);
    run.length = number - run.start;
    order.setWeight(run.place, run.visibleLength());
    rest.place = order.addAfter(run.place, rest, rest.visibleLength());
    run.agent.runs.put(number, rest);
  }

  private void recordDelete(Operation delete) {
    Agent agent = agents.computeIfAbsent(delete.id().agent(), Agent::new);
    agent.text.append(' ');
    agent.deletions.add(new Arrived(++arrivals, delete));
  }

  private void delete(Run run) {
    if (run.isDeleted) {
      return;
    }
    run.isDeleted = true;
    order.setWeight(run.place, 0);
    if (!run.rightChildren.isEmpty()) {
      join(run, run.rightChildren.firstEntry().getValue());
    }
    join(order.previous(run.place).value, run);
  }

  /** Undoes a split between deleted runs: a deleted word becomes one run, not one per key press. */
  private void join(Run run, Run next) {
    boolean isSplit =
        next.continues(run) && next.leftChildren.isEmpty() && run.rightChildren.size() == 1;
    if (isSplit && run.isDeleted && next.isDeleted) {
      run.length += next.length;
      run.rightChildren = next.rightChildren;
      run.agent.runs.remove(next.start);
      order.remove(next.place);
    }
  }

  // State

  @Override
  public SortedMap<String, Integer> version() {
    SortedMap<String, Integer> version = new TreeMap<>();
    agents.forEach((name, agent) -> version.put(name, agent.text.length()));
    return version;
  }

  @Override
  public List<Operation> since(Map<String, Integer> version) {
    List<Arrived> missing = new ArrayList<>();
    for (Agent agent : agents.values()) {
      int known = version.getOrDefault(agent.name, 0);
      addInserts(agent, known, missing);
      int next = agent.deletions.size();
      while (next > 0 && agent.deletions.get(next - 1).operation.id().number() >= known) {
        next--;
      }
      missing.addAll(agent.deletions.subList(next, agent.deletions.size()));
    }
    missing.sort(Comparator.comparingInt(Arrived::arrival));
    return missing.stream().map(Arrived::operation).toList();
  }

  /** Adds the text that an agent inserted from this number on. What was split is one again. */
  private static void addInserts(Agent agent, int known, List<Arrived> inserts) {
    Map.Entry<Integer, Run> entry = agent.runs.floorEntry(known);
    if (entry == null || entry.getValue().end() <= known) {
      entry = agent.runs.higherEntry(known);
    }
    while (entry != null) {
      Run first = entry.getValue();
      Run last = first;
      entry = agent.runs.higherEntry(last.start);
      while (entry != null && entry.getValue().continues(last)) {
        last = entry.getValue();
        entry = agent.runs.higherEntry(last.start);
      }
      String text = agent.text.substring(first.start, last.end());
      Insert insert = new Insert(first.first(), first.parent, first.side, text);
      inserts.add(new Arrived(first.arrival, insert.from(known)));
    }
  }

  @Override
  public String toString() {
    StringBuilder text = new StringBuilder(order.total());
    for (SplayTree.Entry<Run> entry = root.place; entry != null; entry = order.next(entry)) {
      Run run = entry.value;
      text.append(run.agent.text.substring(run.start, run.start + run.visibleLength()));
    }
    return text.toString();
  }
}
