package dev.understudy.text;

import static dev.understudy.text.SharedText.require;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Fugue as its paper explains it, character by character.
 *
 * <p>Each character is a node of a tree. The text is read in order: the left children of a node,
 * the node, its right children. Children on the same side are sorted by id. A deleted character
 * stays in the tree, invisible, because others may descend from it.
 *
 * <p>This class is for reading: an edit takes time in proportion to the text, and each character
 * some 200 bytes. {@link Text} does the same for long texts.
 */
public class SimpleText implements SharedText {

  private static final class Node {
    final CharId id;
    final char character;
    final List<Node> leftChildren = new ArrayList<>(0); // the last one has the smallest id
    final List<Node> rightChildren = new ArrayList<>(0); // likewise
    boolean isDeleted;

    Node(CharId id, char character) {
      this.id = id;
      this.character = character;
    }
  }

  private final String agent;
  private final Node root = new Node(CharId.ROOT, ' ');
  private final Map<CharId, Node> nodes =
      new TreeMap<>(Collections.singletonMap(CharId.ROOT, root));
  private final SortedMap<String, Integer> version = new TreeMap<>();
  private final List<Operation> operations = new ArrayList<>(); // in order of arrival
  private List<Node> visible = new ArrayList<>(); // in text order; null if the tree has changed

  /** Creates an empty text. No two replicas may have the same agent name. */
  public SimpleText(String agent) {
    this.agent = agent;
    root.isDeleted = true;
  }

  // Local edits

  /**
   * The new text has two neighbours: the visible character on its left, and the node that follows
   * that one, deleted or not. One of the two descends from the other. The text becomes a child of
   * the descendant, so that text of other replicas cannot come between them.
   */
  @Override
  public List<Operation> insert(int position, String text) {
    Positions.check(position, 0, visible().size());
    Node left = nodeBefore(position);
    if (text.isEmpty()) {
      return List.of();
    }
    Insert insert = place(
        left.rightChildren.isEmpty()
            ? new Insert(nextId(), left.id, Side.RIGHT, text)
            : new Insert(nextId(), nodeAfter(left).id, Side.LEFT, text));
    visible().addAll(position, addNodes(insert));
    record(insert);
    return List.of(insert);
  }

  private CharId nextId() {
    return new CharId(agent, known(agent));
  }

  private static Node nodeAfter(Node node) {
    List<Node> subtree = node.rightChildren;
    while (!subtree.isEmpty()) {
      node = subtree.get(subtree.size() - 1);
      subtree = node.leftChildren;
    }
    return node;
  }

  @Override
  public List<Operation> delete(int position, int length) {
    Positions.check(position, length, visible().size());
    nodeBefore(position);
    nodeBefore(position + length);
    List<Operation> deletes = new ArrayList<>();
    for (Node node : visible().subList(position, position + length)) {
      node.isDeleted = true;
      Delete.add(nextId(), node.id, 1, deletes);
    }
    visible().subList(position, position + length).clear();
    deletes.forEach(this::record);
    return deletes;
  }

  private Node nodeBefore(int position) {
    Node node = position == 0 ? root : visible().get(position - 1);
    refuseIf(
        Character.isHighSurrogate(node.character),
        () -> "position " + position + " is inside a surrogate pair");
    return node;
  }

  // Rules, each of which a broken twin lacks

  /** Where new text is attached: as {@link #insert} has chosen. */
  protected Insert place(Insert insert) {
    return insert;
  }

  /** The order of siblings, which must be the same in all replicas. */
  protected int compare(CharId one, CharId another) {
    return one.compareTo(another);
  }

  /** Refuses an edit that would split a surrogate pair. */
  protected void refuseIf(boolean splitsPair, Supplier<String> message) {
    require(!splitsPair, message);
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
      case Insert insert -> addNodes(insert.from(known));
      case Delete delete -> {
        refuseIf(
            Character.isHighSurrogate(node(delete.last()).character)
                || Character.isLowSurrogate(node(delete.first()).character),
            () -> "half of a surrogate pair: " + delete);
        List<Node> deleted = new ArrayList<>();
        for (int i = 0; i < delete.length(); i++) {
          deleted.add(node(delete.first().plus(i)));
        }
        deleted.forEach(node -> node.isDeleted = true);
      }
    }
    record(operation);
    visible = null;
  }

  /** The next number of this agent. */
  private int known(String agent) {
    return version.getOrDefault(agent, 0);
  }

  private void record(Operation operation) {
    operations.add(operation);
    version.put(operation.id().agent(), operation.end());
  }

  private Node node(CharId id) {
    Node node = nodes.get(id);
    require(node != null, () -> "an earlier operation is missing, the one that inserts " + id);
    return node;
  }

  /** Adds a chain of nodes: each character is the right child of the one before it. */
  private List<Node> addNodes(Insert insert) {
    Node parent = node(insert.parent());
    refuseIf(
        insert.side() == Side.LEFT
            ? Character.isLowSurrogate(parent.character)
            : Character.isHighSurrogate(parent.character),
        () -> "inside a surrogate pair: " + insert);
    List<Node> added = new ArrayList<>();
    for (char character : insert.text().toCharArray()) {
      Node node = new Node(insert.id().plus(added.size()), character);
      boolean isLeft = added.isEmpty() && insert.side() == Side.LEFT;
      List<Node> siblings = isLeft ? parent.leftChildren : parent.rightChildren;
      siblings.add(node);
      siblings.sort((one, another) -> compare(another.id, one.id));
      nodes.put(node.id, node);
      added.add(node);
      parent = node;
    }
    return added;
  }

  /** Reads the tree without recursion, because it can be as deep as the text is long. */
  private List<Node> visible() {
    if (visible == null) {
      visible = new ArrayList<>();
      Deque<Step> steps = new ArrayDeque<>(List.of(new Step(root, true)));
      while (!steps.isEmpty()) {
        Step step = steps.pop();
        if (step.withChildren) {
          step.node.rightChildren.forEach(child -> steps.push(new Step(child, true)));
          steps.push(new Step(step.node, false));
          step.node.leftChildren.forEach(child -> steps.push(new Step(child, true)));
        } else if (!step.node.isDeleted) {
          visible.add(step.node);
        }
      }
    }
    return visible;
  }

  private record Step(Node node, boolean withChildren) {}

  @Override
  public SortedMap<String, Integer> version() {
    return new TreeMap<>(version);
  }

  @Override
  public List<Operation> since(Map<String, Integer> version) {
    return operations.stream()
        .filter(one -> one.end() > version.getOrDefault(one.id().agent(), 0))
        .toList();
  }

  @Override
  public String toString() {
    StringBuilder text = new StringBuilder();
    visible().forEach(node -> text.append(node.character));
    return text.toString();
  }
}
