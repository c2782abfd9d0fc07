package dev.understudy.forms.internal;

import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Currency;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;

/** The contents of a {@code TypeRules}, in the order in which they were added. */
public final class RuleList {
  public record Codec<T, S>(
      Class<T> type, Class<S> stored, Function<T, S> write, Function<S, T> read) {
    S store(Object value) {
      return write.apply(type.cast(value));
    }

    @SuppressWarnings("unchecked") // it is a result of store
    T load(Object value) {
      return read.apply((S) value);
    }
  }

  public record Upgrade<O>(Class<O> old, Class<?> type, Function<O, ?> convert) {}

  public record Dropped(Class<?> type, String field) {}

  public record Assumed(Class<?> type) {}

  public record Renamed(String old, String name) {}

  public record Numbered(int release) {}

  /** A field of a record that may read back as another value; or, with an empty name, a whole type. */
  public record MayDiffer(Class<?> type, String field) {
    /** Its name for people, as {@code Page.cache}. */
    public String place() {
      return type.getSimpleName() + (field.isEmpty() ? "" : "." + field);
    }
  }

  private static final DateTimeFormatter MONTHS =
      DateTimeFormatter.ofPattern("uuuu-MM", Locale.ROOT);
  public static final RuleList DEFAULTS = new RuleList(List.of(
      text(LocalTime.class, LocalTime::parse),
      text(LocalDateTime.class, LocalDateTime::parse),
      text(OffsetTime.class, OffsetTime::parse),
      text(OffsetDateTime.class, OffsetDateTime::parse),
      text(ZonedDateTime.class, ZonedDateTime::parse),
      text(ZoneId.class, ZoneId::of),
      text(ZoneOffset.class, ZoneOffset::of),
      text(Period.class, Period::parse),
      text(MonthDay.class, MonthDay::parse),
      text(Currency.class, Currency::getInstance),
      new Codec<>(YearMonth.class, String.class, MONTHS::format, YearMonth::parse),
      new Codec<>(Year.class, Integer.class, Year::getValue, Year::of)));

  /** The last one for a type counts. */
  final List<Codec<?, ?>> codecs = new ArrayList<>();

  final List<MayDiffer> exemptions;

  private final List<Record> all;
  private JsonMapper mapper; // built on first use

  private RuleList(List<Record> all) {
    this.all = all;
    every(Codec.class).forEach(codecs::add);
    exemptions = every(MayDiffer.class).toList();
  }

  /** These rules and one of the records above. */
  public RuleList plus(Record rule) {
    return new RuleList(Stream.concat(all.stream(), Stream.of(rule)).toList());
  }

  RuleList exceptCodecs() {
    Stream<MayDiffer> coded = codecs.stream().map(codec -> new MayDiffer(codec.type(), ""));
    return new RuleList(Stream.concat(all.stream(), coded).toList());
  }

  /** The number of the release, or 0. */
  int release() {
    return every(Numbered.class).map(Numbered::release).reduce(0, (first, last) -> last);
  }

  Stream<Upgrade<?>> upgrades() {
    return every(Upgrade.class).map(upgrade -> (Upgrade<?>) upgrade);
  }

  <R> Stream<R> every(Class<R> kind) {
    return all.stream().filter(kind::isInstance).map(kind::cast);
  }

  /** The codec for this class or for a supertype, or null. */
  Codec<?, ?> codecOf(Class<?> type) {
    for (int i = codecs.size() - 1; i >= 0; i--) {
      if (codecs.get(i).type().isAssignableFrom(type)) {
        return codecs.get(i);
      }
    }
    return null;
  }

  /** True if a rule says that this field of a record may differ. */
  boolean mayDiffer(Class<?> type, String field) {
    return exemptions.contains(new MayDiffer(type, field));
  }

  /** True if a rule says that the values of this class may differ. */
  boolean mayDiffer(Class<?> type) {
    for (MayDiffer rule : exemptions) {
      if (rule.field().isEmpty() && rule.type().isAssignableFrom(type)) {
        return true;
      }
    }
    return false;
  }

  /** The name under which a constant is stored. */
  String nameOf(Object constant) {
    return mapper().valueToTree(constant).asString("");
  }

  synchronized JsonMapper mapper() {
    if (mapper == null) {
      mapper = codecs.equals(DEFAULTS.codecs) ? ValueJson.PLAIN : ValueJson.mapper(this);
    }
    return mapper;
  }

  private static <T> Codec<T, String> text(Class<T> type, Function<String, T> parse) {
    return new Codec<>(type, String.class, Object::toString, parse);
  }
}
