package dev.understudy.text;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.understudy.text.SharedText.CharId;
import dev.understudy.text.SharedText.Delete;
import dev.understudy.text.SharedText.Insert;
import dev.understudy.text.SharedText.Operation;
import dev.understudy.text.SharedText.Side;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import net.jqwik.api.ForAll;
import net.jqwik.api.Label;
import net.jqwik.api.Property;

@Label("Replicas that have the same operations have the same text")
class SharedTextLawsTest {
  private static final String[] WORDS = {"a", "b", "xyz", "\n", "été", "😀", "q😀r", "0123456789"};

  /** What one agent sent, and the messages that it had when it sent it. */
  private record Message(List<Operation> operations, BitSet causes) {}

  /** An agent that makes each edit in both classes, which must agree at every step. */
  private static final class Editor {
    final SharedText text;
    final SharedText simple;
    final BitSet received = new BitSet();

    Editor(String agent) {
      text = new Text(agent);
      simple = new SimpleText(agent);
    }

    List<Operation> edit(Random random) {
      String before = simple.toString();
      StringBuilder plain = new StringBuilder(before);
      int position = random.nextInt(before.length() + 1);
      List<Operation> operations;
      List<Operation> expected;
      try {
        if (random.nextInt(3) > 0) {
          String word = WORDS[random.nextInt(WORDS.length)];
          expected = simple.insert(position, word);
          operations = text.insert(position, word);
          plain.insert(position, word);
        } else {
          int length = random.nextInt(Math.min(5, before.length() - position) + 1);
          expected = simple.delete(position, length);
          operations = text.delete(position, length);
          plain.delete(position, position + length);
        }
      } catch (IllegalArgumentException e) { // inside a surrogate pair
        assertEquals(before, simple.toString());
        assertEquals(before, text.toString());
        return List.of();
      }
      assertEquals(expected, operations);
      assertEquals(plain.toString(), text.toString()); // T3
      return operations;
    }

    void receive(List<Operation> operations) {
      text.merge(operations);
      simple.merge(operations);
    }

    void check() {
      assertEquals(simple.toString(), text.toString());
      assertEquals(simple.version(), text.version());
    }
  }

  @Property
  @Label("T1 in any causal order, with duplicates")
  void anyOrder(@ForAll long seed) {
    Random random = new Random(seed);
    List<Editor> editors = List.of(new Editor("a"), new Editor("b"), new Editor("c"));
    List<Message> messages = new ArrayList<>();
    int steps = 10 + random.nextInt(40);
    for (int step = 0; step < steps; step++) {
      Editor editor = editors.get(random.nextInt(3));
      if (random.nextBoolean()) {
        List<Operation> operations = editor.edit(random);
        messages.add(new Message(operations, (BitSet) editor.received.clone()));
        editor.received.set(messages.size() - 1);
      } else {
        deliverOne(editor, messages, random);
      }
      editor.check();
    }
    for (Editor editor : editors) {
      while (editor.received.cardinality() < messages.size()) {
        deliverOne(editor, messages, random);
      }
      editor.check();
      assertEquals(editors.get(0).text.version(), editor.text.version());
      assertEquals(editors.get(0).text.toString(), editor.text.toString());
      assertEquals(contents(editors.get(0).text), contents(editor.text));
      assertEquals(contents(editors.get(0).text), contents(editor.simple));
    }
  }

  /** Delivers a random message whose causes are there; it may be one that was delivered before. */
  private static void deliverOne(Editor editor, List<Message> messages, Random random) {
    if (messages.isEmpty()) {
      return;
    }
    int start = random.nextInt(messages.size());
    for (int i = 0; i < messages.size(); i++) {
      int number = (start + i) % messages.size();
      BitSet missing = (BitSet) messages.get(number).causes().clone();
      missing.andNot(editor.received);
      boolean isWanted = !editor.received.get(number) || random.nextInt(10) == 0;
      if (missing.isEmpty() && isWanted) {
        editor.receive(messages.get(number).operations());
        editor.received.set(number);
        return;
      }
    }
  }

  @Property
  @Label("Both classes refuse the same operations, and otherwise agree, whatever arrives")
  void anyOperation(@ForAll long seed) {
    Random random = new Random(seed);
    Editor reader = new Editor("reader");
    for (int step = 0; step < 60; step++) {
      Operation operation = anyOperation(random, reader.text.version());
      assertEquals(isApplied(reader.simple, operation), isApplied(reader.text, operation));
      reader.check();
    }
    String expected = reader.text.toString();
    assertEquals(expected, merged(reader.text.since(Map.of())).toString());
    assertEquals(expected, merged(reader.simple.since(Map.of())).toString());
  }

  private static Operation anyOperation(Random random, SortedMap<String, Integer> version) {
    String agent = random.nextBoolean() ? "a" : "b";
    int next =
        version.getOrDefault(agent, 0) + (random.nextInt(10) == 0 ? random.nextInt(3) - 1 : 0);
    CharId id = new CharId(agent, Math.max(0, next));
    CharId place = new CharId(random.nextBoolean() ? "a" : "b", random.nextInt(20));
    if (random.nextInt(3) == 0) {
      return new Delete(id, place, 1 + random.nextInt(5));
    }
    String word = WORDS[random.nextInt(WORDS.length)];
    return random.nextInt(5) == 0
        ? new Insert(id, CharId.ROOT, Side.RIGHT, word)
        : new Insert(id, place, random.nextBoolean() ? Side.LEFT : Side.RIGHT, word);
  }

  private static boolean isApplied(SharedText text, Operation operation) {
    String before = text.toString();
    try {
      text.apply(operation);
      return true;
    } catch (IllegalArgumentException e) {
      assertEquals(before, text.toString());
      return false;
    }
  }

  @Property
  @Label("T2 Two visible characters never change their order")
  void stableOrder(@ForAll long seed) {
    Random random = new Random(seed);
    List<SharedText> texts = List.of(new Text("a"), new Text("b"), new Text("c"));
    for (char next = '0'; next < 'z'; next++) { // each character occurs once
      SharedText text = texts.get(random.nextInt(3));
      int length = text.toString().length();
      text.insert(random.nextInt(length + 1), String.valueOf(next));
      text.delete(random.nextInt(length + 1), random.nextInt(4) == 0 ? 1 : 0);
      String before = text.toString();
      text.merge(texts.get(random.nextInt(3)).since(text.version()));
      String after = text.toString();
      assertEquals(common(before, after), common(after, before));
    }
  }

  private static String common(String text, String other) {
    StringBuilder common = new StringBuilder(text);
    for (int i = common.length() - 1; i >= 0; i--) {
      if (other.indexOf(common.charAt(i)) < 0) {
        common.deleteCharAt(i);
      }
    }
    return common.toString();
  }

  @Property
  @Label("Merge is commutative, associative and idempotent, for states and deltas")
  void mergeIsJoin(@ForAll long seed) {
    Random random = new Random(seed);
    List<Editor> editors = List.of(new Editor("a"), new Editor("b"), new Editor("c"));
    for (int step = 0; step < 30; step++) {
      Editor editor = editors.get(random.nextInt(3));
      editor.edit(random);
      if (random.nextInt(5) == 0) {
        SharedText other = editors.get(random.nextInt(3)).text;
        editor.receive(other.since(random.nextBoolean() ? editor.text.version() : Map.of()));
      }
    }
    List<Operation> a = editors.get(0).text.since(Map.of());
    List<Operation> b = editors.get(1).simple.since(Map.of());
    List<Operation> c = editors.get(2).text.since(Map.of());
    assertEquals(contents(merged(a, b)), contents(merged(b, a)));
    assertEquals(contents(merged(a, a)), contents(merged(a)));
    SharedText byDelta = merged(a);
    byDelta.merge(editors.get(1).text.since(byDelta.version()));
    assertEquals(contents(merged(a, b)), contents(byDelta));
    List<Operation> ab = merged(a, b).since(Map.of());
    List<Operation> bc = merged(b, c).since(Map.of());
    assertEquals(contents(merged(ab, c)), contents(merged(a, bc)));
    assertEquals(merged(ab, c).toString(), merged(c, b, a).toString());
    editors.get(0).receive(bc);
    editors.get(0).check();
    assertEquals(merged(ab, c).toString(), editors.get(0).text.toString());
  }

  @SafeVarargs
  private static SharedText merged(List<Operation>... states) {
    SharedText text = new Text("reader");
    for (List<Operation> state : states) {
      text.merge(state);
    }
    return text;
  }

  /** The state by character, so that it does not matter how it is divided into operations. */
  private static SortedMap<CharId, String> contents(SharedText text) {
    SortedMap<CharId, String> contents = new TreeMap<>();
    for (Operation operation : text.since(Map.of())) {
      if (operation instanceof Insert insert) {
        CharId parent = insert.parent();
        Side side = insert.side();
        for (int i = 0; i < insert.text().length(); i++) {
          CharId id = insert.id().plus(i);
          contents.put(id, insert.text().charAt(i) + " " + side + " of " + parent);
          parent = id;
          side = Side.RIGHT;
        }
      } else if (operation instanceof Delete delete) {
        for (int i = 0; i < delete.length(); i++) {
          contents.computeIfPresent(delete.first().plus(i), (id, value) -> value + ", deleted");
        }
      }
    }
    return contents;
  }
}
