package dev.understudy.raft;

import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The machine of every release of a {@link Series}. A release only declares the types. */
public abstract class ItemStore<C, I> implements StateMachine<C, Boolean, Map<String, I>> {
  public record Euros(long amount) {}

  public record Cents(long amount) {}

  private Map<String, I> items = new TreeMap<>();

  protected ItemStore() {}

  @Override
  @SuppressWarnings("unchecked") // the second field of the command is an item
  public Boolean apply(C put) {
    items.put((put.getClass().getSimpleName().endsWith("Twin") ? "twin " : "") + field(put, 0), (I)
        field(put, 1));
    return true;
  }

  @Override
  public Map<String, I> snapshot() {
    return items;
  }

  @Override
  public void restore(Map<String, I> state) {
    items = new TreeMap<>(state);
  }

  /** The upgrade that a careful author writes. */
  protected static <T> T upgrade(Object old, int seed, int from, int to, Class<T> type) {
    Series series = new Series(seed);
    return item(series.read(values(old, series, from), from, to), series, to, type);
  }

  static Map<Integer, String> values(Object item, Series series, int release) {
    Map<Integer, String> values = new TreeMap<>();
    List<Series.Field> fields = series.releases.get(release).fields();
    for (int i = 0; i < fields.size(); i++) {
      Object value = field(item, i) instanceof Record money ? field(money, 0) : field(item, i);
      values.put(
          fields.get(i).id(),
          value instanceof Double number
              ? new BigDecimal(number).toPlainString()
              : String.valueOf(value));
    }
    return values;
  }

  static <T> T item(Map<Integer, String> values, Series series, int release, Class<T> type) {
    return create(
        type,
        series.releases.get(release).fields().stream()
            .map(field -> parse(values.get(field.id()), field.type()))
            .toArray());
  }

  private static Object parse(String text, String type) {
    if (type.endsWith("<String>")) {
      List<String> all = text.equals("[]")
          ? List.of()
          : List.of(text.replaceAll("[\\[\\]]", "").split(", ", -1));
      return type.startsWith("Set") ? new LinkedHashSet<>(all) : all;
    }
    return switch (type) {
      case "byte" -> Byte.valueOf(text);
      case "int" -> Integer.valueOf(text);
      case "long" -> Long.valueOf(text);
      case "double" -> Double.valueOf(text);
      case "boolean" -> Boolean.valueOf(text);
      case "Euros" -> text.equals("null") ? null : new Euros(Long.parseLong(text));
      case "Cents" -> text.equals("null") ? null : new Cents(Long.parseLong(text));
      default -> text.equals("null") ? null : text;
    };
  }

  static <T> T create(Class<T> type, Object... arguments) {
    try {
      Constructor<?> constructor = type.getConstructors()[0];
      return type.cast(constructor.newInstance(arguments));
    } catch (ReflectiveOperationException failed) {
      throw new IllegalStateException(failed);
    }
  }

  private static Object field(Object record, int position) {
    RecordComponent field = record.getClass().getRecordComponents()[position];
    try {
      return field.getAccessor().invoke(record);
    } catch (ReflectiveOperationException failed) {
      throw new IllegalStateException(failed);
    }
  }
}
