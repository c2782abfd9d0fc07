package dev.understudy.raft;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Releases of a store of items, drawn from the changes that people make, as Java source and as a plain
 * model. In the model an item is a text for each field, by a number that a new name does not change.
 * Odd seeds number their releases.
 */
final class Series {
  record Field(int id, String name, String type) {}

  /**
   * The commands. Two cases store an item, under different keys, and may have the same fields.
   *
   * @param put the name of one of them; without a twin it is a bare record
   * @param twin the name of the other, or ""
   */
  record Orders(String put, String twin, int moreCases) {}

  /**
   * One release.
   *
   * @param orders its commands
   * @param upgrades the releases whose items it has an upgrade for
   * @param step what its upgrade does to the values of the release before
   * @param rules further rules, as source
   * @param isSound false if a rule is missing, or is of no use
   */
  record Release(
      String change,
      List<Field> fields,
      Orders orders,
      List<Integer> upgrades,
      UnaryOperator<Map<Integer, String>> step,
      String rules,
      boolean isSound) {}

  private static final Map<String, List<String>> VALUES = Map.of(
      "byte",
      List.of("0", "1", "-7"),
      "int",
      List.of("0", "5", "200"),
      "long",
      List.of("0", "5", "200", "9007199254740993"),
      "double",
      List.of("0", "5"),
      "Euros",
      List.of("null", "5"),
      "Cents",
      List.of("null", "30"),
      "boolean",
      List.of("false", "true"),
      "String",
      List.of("null", "007", "dGVh"),
      "List<String>",
      List.of("[]", "[tea]", "[tea, jam, tea]"),
      "Set<String>",
      List.of("[]", "[tea, jam]"));
  private static final List<String> TYPES =
      VALUES.keySet().stream().filter(type -> !isMoney(type)).sorted().toList();
  private static final List<List<String>> WIDENINGS = List.of(
      List.of("byte", "int"),
      List.of("byte", "long"),
      List.of("byte", "double"),
      List.of("int", "long"),
      List.of("int", "double"),
      List.of("Set<String>", "List<String>"));

  private static final List<String> ANNOTATIONS = List.of(
      "",
      "",
      "@JsonClassDescription(\"an item\")",
      "@JsonInclude(JsonInclude.Include.NON_DEFAULT)");
  private static final String TO_CENTS =
      ".upgrade(Euros.class, Cents.class, old -> new Cents(100 * old.amount()))";

  final int seed;
  final String item; // the name of its record
  private final String annotation;
  private final String annotationOfCopies;
  private final List<Integer> misspelt = new ArrayList<>(); // the releases whose copies are
  final List<Release> releases = new ArrayList<>();
  private final Random random;
  private final List<Field> removed = new ArrayList<>();
  private int fieldCount;

  Series(int seed) {
    this.seed = seed;
    random = new Random(seed * 7919L);
    item = pick(List.of("Item", "Entry", "OldItem"));
    annotation = pick(ANNOTATIONS);
    annotationOfCopies = pick(List.of("", annotation));
    List<Field> first = List.of(
        new Field(-1, "price", "Euros"),
        new Field(0, "fee", "Cents"),
        newField(),
        newField(),
        newField(),
        newField(),
        newField());
    Orders orders = new Orders("Put", pick(List.of("", "Twin")), 0);
    releases.add(new Release("first", first, orders, List.of(), same -> same, "", true));
    for (int more = random.nextInt(2, 5); more > 0; more--) {
      releases.add(next(releases.size() - 1, releases.get(releases.size() - 1)));
    }
  }

  private Field newField() {
    return new Field(++fieldCount, "f" + fieldCount, pick(TYPES));
  }

  private <E> E pick(List<E> all) {
    return all.get(random.nextInt(all.size()));
  }

  boolean isNumbered() {
    return seed % 2 == 1;
  }

  static boolean isMoney(String type) {
    return type.equals("Euros") || type.equals("Cents");
  }

  private Release next(int number, Release last) {
    Draft draft = new Draft(number, last);
    String change = pick(List.of(
        "add",
        "add",
        "remove",
        "remove",
        "rename",
        "retype",
        "retype",
        "replace",
        "return",
        "to cents",
        "new case",
        "rename case",
        "rename twin"));
    switch (change) {
      case "add", "return" -> draft.add(change.equals("return") && !removed.isEmpty());
      case "remove", "replace" -> draft.remove(change.equals("replace"));
      case "rename" -> draft.rename();
      case "retype" -> draft.retype();
      case "to cents" -> draft.toCents();
      default -> draft.changeCases(change);
    }
    // The upgrade for a type that returns could be meant for either.
    draft.isSound &= draft.upgrades.stream()
        .filter(it -> it < number)
        .noneMatch(it -> isAlike(releases.get(it).fields(), last.fields()));
    return new Release(
        change + (draft.hasRule ? " with a rule" : ""),
        draft.fields,
        draft.orders,
        draft.upgrades,
        draft.step,
        draft.rules,
        draft.isSound);
  }

  /** The next release while its author changes it. The first field is the one that changes. */
  private final class Draft {
    private final int number; // of the last release
    private final List<Field> fields;
    private final List<Integer> upgrades;
    private final boolean hasRule = random.nextInt(4) > 0;
    private Orders orders;
    private String rules;
    private UnaryOperator<Map<Integer, String>> step = same -> same;
    private boolean isSound;

    Draft(int number, Release last) {
      this.number = number;
      orders = last.orders();
      rules = last.rules();
      fields = new ArrayList<>(last.fields());
      Collections.shuffle(fields, random); // every release also reorders
      fields.sort(Comparator.comparing(field -> isMoney(field.type())));
      upgrades = new ArrayList<>(last.upgrades());
      isSound = upgrades.isEmpty() || random.nextInt(6) > 0;
      if (!isSound) {
        upgrades.removeFirst();
      }
    }

    void add(boolean returns) {
      Field added = returns
          ? new Field(++fieldCount, removed.get(0).name(), removed.remove(0).type())
          : newField();
      fields.add(added);
      rules = rules.replace(dropping(added), "");
      step = hasRule ? setting(added, VALUES.get(added.type()).get(1)) : step;
      isSound &= hasRule || !returns;
      upgrade();
    }

    void remove(boolean isReplaced) {
      rules += hasRule ? dropping(fields.get(0)) : "";
      removed.add(fields.remove(0));
      if (isReplaced) {
        fields.add(newField());
      }
      isSound &= hasRule;
    }

    void rename() {
      fields.set(
          0, new Field(fields.get(0).id(), "g" + ++fieldCount, fields.get(0).type()));
      isSound &= hasRule;
      upgrade();
    }

    void retype() {
      Field old = fields.get(0);
      Field now = new Field(old.id(), old.name(), pick(TYPES));
      fields.set(0, now);
      step = hasRule ? setting(now, VALUES.get(now.type()).get(1)) : step;
      isSound &= hasRule ? !now.equals(old) : WIDENINGS.contains(List.of(old.type(), now.type()));
      upgrade();
    }

    /** The rule is for the two types, or for the record that has them. */
    void toCents() {
      int price = fields.indexOf(new Field(-1, "price", "Euros"));
      if (price < 0) {
        return;
      }
      fields.set(price, new Field(-1, "price", "Cents"));
      step = values -> {
        values.compute(-1, (id, euros) -> euros.equals("null") ? euros : euros + "00");
        return values;
      };
      isSound &= hasRule;
      if (hasRule && random.nextBoolean()) {
        rules += TO_CENTS;
      } else {
        upgrade();
      }
    }

    void changeCases(String change) {
      String put = orders.put();
      String twin = orders.twin().isEmpty() ? "Twin" : orders.twin();
      if (change.equals("rename case") && put.equals("Put")) {
        put = pick(List.of("Store", "Put2"));
        rules += hasRule ? ruleForCase("Put", put) : "";
        isSound &= hasRule;
      } else if (change.equals("rename twin") && orders.twin().equals("Twin")) {
        twin = "OtherTwin";
        rules += hasRule ? ruleForCase("Twin", twin) : "";
        isSound &= hasRule;
      }
      orders = new Orders(put, twin, orders.moreCases() + (change.equals("new case") ? 1 : 0));
    }

    private void upgrade() {
      if (hasRule) {
        upgrades.add(number);
      }
      if (hasRule && random.nextInt(6) == 0) {
        misspelt.add(number);
        isSound = false;
      }
    }

    private String dropping(Field field) {
      return ".dropping(ITEM.class, \"" + field.name() + "\")";
    }
  }

  private static boolean isAlike(List<Field> one, List<Field> other) {
    return declarations(one)
        .sorted()
        .toList()
        .equals(declarations(other).sorted().toList());
  }

  private static Stream<String> declarations(List<Field> fields) {
    return fields.stream().map(field -> field.type() + " " + field.name());
  }

  private String ruleForCase(String old, String now) {
    return ".upgrade(%s.class, %s.class, old -> new %s(old.key(), old.item()))"
        .formatted(pick(List.of("Old", old + "s.")) + old, pick(List.of(now, "Order")), now);
  }

  private static UnaryOperator<Map<Integer, String>> setting(Field field, String value) {
    return values -> {
      values.put(field.id(), value);
      return values;
    };
  }

  // The model

  Map<Integer, String> draw(int release, Random chance) {
    Map<Integer, String> values = new TreeMap<>();
    boolean isPlain = chance.nextBoolean(); // or no rollback would ever be harmless
    for (Field field : releases.get(release).fields()) {
      List<String> all = VALUES.get(field.type());
      values.put(field.id(), all.get(isPlain && field.id() > 5 ? 0 : chance.nextInt(all.size())));
    }
    return values;
  }

  /** What one release must have for the values that another wrote. An earlier one must lose none. */
  Map<Integer, String> read(Map<Integer, String> written, int writer, int reader) {
    Map<Integer, String> values = new TreeMap<>(written);
    for (int next = writer + 1; next <= reader; next++) {
      values = fitted(releases.get(next).step().apply(values), next);
    }
    Map<Integer, String> result = fitted(values, reader);
    for (Field field : releases.get(writer).fields()) {
      if (writer > reader
          && !written.get(field.id()).equals(VALUES.get(field.type()).get(0))) {
        result.put(field.id(), written.get(field.id()));
      }
    }
    return result;
  }

  private Map<Integer, String> fitted(Map<Integer, String> values, int release) {
    Map<Integer, String> result = new TreeMap<>();
    for (Field field : releases.get(release).fields()) {
      result.put(
          field.id(), values.getOrDefault(field.id(), VALUES.get(field.type()).get(0)));
    }
    return result;
  }

  // The source

  String className(int release) {
    return "S" + seed + "R" + release;
  }

  String source(int number) {
    Release release = releases.get(number);
    Orders orders = release.orders();
    StringBuilder types = new StringBuilder(annotation + record("ITEM", number));
    StringBuilder rules = new StringBuilder(isNumbered() ? ".release(" + (number + 1) + ")" : "");
    for (int old : release.upgrades()) {
      String copy = record("ITEM" + old, old);
      types
          .append(annotationOfCopies)
          .append(misspelt.contains(old) ? copy.replace(" fee", " Fee") : copy);
      rules.append(".upgrade(ITEM%d.class, ITEM.class, old -> upgrade(old, %d, %d, %d, ITEM.class))"
          .formatted(old, seed, old, number));
    }
    for (int i = 0; i < orders.moreCases(); i++) {
      types.append("public record Other" + i + "(String key, int count) implements Order {}\n");
    }
    String put = "public record %s(String %s, ITEM item)"
        .formatted(orders.put(), orders.put().equals("Store") ? "name" : "key");
    types.append(orders.twin().isEmpty() ? put + " {}" : """
        public sealed interface Order {}
        %s implements Order {}
        public record %s(String key, ITEM item) implements Order {}
        """.formatted(put, orders.twin()));
    for (String old : List.of("Put", "Twin")) {
      String copy =
          release.rules().contains("(Old" + old) ? "record Old%s(String key, ITEM item) {}" : "";
      types.append((release.rules().contains("(" + old + "s.")
              ? "interface %1$ss { record %1$s(String key, ITEM item) {} }"
              : copy)
          .formatted(old));
    }
    return """
        import com.fasterxml.jackson.annotation.*;
        import dev.understudy.cluster.TypeRules;
        import java.util.*;
        public class NAME extends dev.understudy.raft.ItemStore<NAME.%s, NAME.ITEM> {
          %s
          static final TypeRules TYPES = TypeRules.defaults()%s%s;
        }
        """.formatted(orders.twin().isEmpty() ? "Put" : "Order", types, rules, release.rules())
        .replace("NAME", className(number))
        .replace("ITEM", item);
  }

  private String record(String name, int release) {
    return declarations(releases.get(release).fields())
        .collect(joining(", ", " public record " + name + "(", ") {}\n"));
  }

  @Override
  public String toString() {
    List<String> lines = new ArrayList<>();
    for (int i = 0; i < releases.size(); i++) {
      Release release = releases.get(i);
      lines.add(i + " " + release.change() + ", upgrades from " + release.upgrades() + ": "
          + release.orders() + release.rules() + record(item, i));
    }
    return "seed " + seed + " " + annotation + ", misspelt " + misspelt + "\n"
        + String.join("", lines);
  }
}
