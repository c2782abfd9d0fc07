package dev.understudy.display.internal.scene;

import dev.understudy.display.internal.markup.Text;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Shortens the text of a record: from {@code Append[term=2, from=3, to=5]}, as its {@code toString}
 * prints it, to {@code Append(term 2, 3..5)} or less.
 */
public final class ShortText {
  private static final int LONGEST = 60;

  private ShortText() {}

  private record Field(String name, String value) {
    boolean isNested() {
      return value.indexOf('[') >= 0 || value.indexOf('{') >= 0 || value.indexOf('=') >= 0;
    }

    boolean isNumber() {
      return value.matches("-?\\d{1,12}(\\.\\d+)?");
    }

    String inWords() {
      if (value.matches("PT(?=\\d)(\\d{1,5}H)?(\\d\\d?M)?(\\d\\d?(\\.\\d{1,9})?S)?")) {
        return name + " " + Text.duration(Duration.parse(value).toNanos());
      }
      return switch (value) {
        case "true" -> name;
        case "false" -> "not " + name;
        default -> isNumber() ? name + " " + value : value;
      };
    }
  }

  /** The type of the message: the simple name before the first bracket. */
  public static String type(String body) {
    String clean = clean(body);
    int end = clean.indexOf('[');
    return end > 0 ? clean.substring(0, end) : Text.cut(clean, 1, 16);
  }

  /** Shorter and shorter versions of a text, the longest first and only the type last. */
  public static List<String> variants(String body) {
    String clean = clean(body);
    if (!isRecord(clean)) {
      return List.of(cut(clean, 24));
    }
    String type = type(clean);
    String content = clean.substring(type.length() + 1, clean.length() - 1);
    List<Field> fields = fields(content);
    if (!position(fields).isEmpty()) {
      return withPosition(type, fields);
    }
    // What stands first and without a name is the subject: Append[3..5, epoch=1].
    boolean hasSubject = !fields.isEmpty() && content.matches("[\\w. ]+, \\w+=.*");
    String range = hasSubject ? parts(content).get(0) : range(fields);
    List<String> words = words(fields);
    Set<String> variants = new LinkedHashSet<>();
    boolean isWrapper = words.stream().allMatch(ShortText::isEpoch);
    List<String> inner = isWrapper ? innermostWords(fields) : List.of();
    if (range.isEmpty() && !inner.isEmpty()) {
      String epoch = words.stream()
          .filter(ShortText::isEpoch)
          .findFirst()
          .map(w -> w + ", ")
          .orElse("");
      variants.add(type + "(" + epoch + String.join(", ", inner) + ")");
      variants.add(type + "(" + epoch + inner.get(0) + ")");
    }
    if (!range.isEmpty()) {
      words.stream().limit(1).forEach(w -> variants.add(type + "(" + w + ", " + range + ")"));
      variants.add(type + "(" + range + ")");
    } else if (!words.isEmpty()) {
      variants.add(type + "(" + String.join(", ", words.subList(0, Math.min(2, words.size())))
          + ")");
      variants.add(type + "(" + telling(words) + ")");
    }
    variants.add(type);
    return variants.stream().map(v -> cut(v, LONGEST)).toList();
  }

  /** The index and term of a log entry that a message names: "prev 3/1" or "last 3/1". */
  private static String position(List<Field> fields) {
    for (String which : List.of("prev", "last")) {
      String index = value(fields, which + "LogIndex", which + "Index");
      String term = value(fields, which + "LogTerm", which + "Term");
      if (!index.isEmpty() && !term.isEmpty()) {
        return which + " " + index + "/" + term;
      }
    }
    return "";
  }

  /** {@code AppendEntries(term 2, prev 3/1, 2 entries)}, and less and less of it. */
  private static List<String> withPosition(String type, List<Field> fields) {
    List<String> words = new ArrayList<>();
    words(fields).stream().filter(ShortText::isEpoch).forEach(words::add);
    words.add(position(fields));
    fields.stream().filter(f -> f.name().equals("entries")).forEach(f -> {
      int count = f.value().length() < 2
          ? 0
          : parts(f.value().substring(1, f.value().length() - 1)).size();
      words.add(count == 1 ? "1 entry" : (count == 0 ? "no" : count) + " entries");
    });
    List<String> variants = new ArrayList<>();
    for (int first = 0; first < words.size(); first++) {
      variants.add(type + "(" + String.join(", ", words.subList(first, words.size())) + ")");
    }
    variants.add(type);
    return variants;
  }

  /** The longest of the {@link #variants}, shortened to this number of characters. */
  public static String of(String body, int letters) {
    return cut(variants(body).get(0), letters);
  }

  private static String cut(String text, int letters) {
    return text.length() <= letters ? text : text.substring(0, letters - 1).stripTrailing() + "…";
  }

  /** Removes line breaks, and the identity hashes of objects without a text of their own. */
  private static String clean(String body) {
    String flat = body.replaceAll("\\s+", " ").strip();
    return flat.matches("[\\w.$;\\[\\]]+@[0-9a-f]{1,8}")
        ? flat.substring(
            Math.max(flat.lastIndexOf('.'), flat.lastIndexOf('$')) + 1, flat.indexOf('@'))
        : flat;
  }

  private static boolean isRecord(String text) {
    return text.endsWith("]") && text.matches("\\w+\\[.*");
  }

  private static String range(List<Field> fields) {
    String first = value(fields, "from", "first", "fromIndex", "firstIndex");
    String last = value(fields, "to", "last", "toIndex", "lastIndex");
    if (first.isEmpty() || last.isEmpty()) {
      return "";
    }
    return first.equals(last) ? first : first + ".." + last;
  }

  private static String value(List<Field> fields, String... names) {
    for (String name : names) {
      for (Field field : fields) {
        if (field.name().equals(name) && field.isNumber()) {
          return field.value();
        }
      }
    }
    return "";
  }

  /**
   * The word to keep if there is room for only one. Terms and epochs are the least interesting,
   * because they rarely change.
   */
  private static String telling(List<String> words) {
    return words.stream().filter(w -> !isEpoch(w)).findFirst().orElse(words.get(0));
  }

  private static boolean isEpoch(String word) {
    return word.startsWith("term ") || word.startsWith("epoch ");
  }

  /** The first two words of the record that a message wraps, if its last field is one. */
  private static List<String> innermostWords(List<Field> fields) {
    String last = fields.isEmpty() ? "" : fields.get(fields.size() - 1).value();
    if (!isRecord(last)) {
      return List.of();
    }
    List<Field> inner = fields(last.substring(last.indexOf('[') + 1, last.length() - 1));
    List<String> deeper = innermostWords(inner);
    return deeper.isEmpty() ? words(inner).stream().limit(2).toList() : deeper;
  }

  private static List<String> words(List<Field> fields) {
    boolean hasRange = !range(fields).isEmpty();
    return fields.stream()
        .filter(f -> !f.isNested() && !f.value().isEmpty() && !f.value().equals("null"))
        .filter(f -> !hasRange || !f.name().matches("(from|to|first|last)(Index)?"))
        .map(Field::inWords)
        .toList();
  }

  private static List<Field> fields(String inner) {
    return parts(inner).stream()
        .filter(part -> part.indexOf('=') > 0)
        .map(part -> part.split("=", 2))
        .map(pair -> new Field(pair[0], pair[1]))
        .toList();
  }

  /** Splits "a=1, b=X[c=2, d=3]" at the commas outside brackets. */
  private static List<String> parts(String inner) {
    List<String> parts = new ArrayList<>();
    int depth = 0;
    int start = 0;
    for (int i = 0; i <= inner.length(); i++) {
      char c = i < inner.length() ? inner.charAt(i) : ',';
      if ("[{(".indexOf(c) >= 0) {
        depth++;
      } else if ("]})".indexOf(c) >= 0) {
        depth--;
      } else if (c == ',' && (depth == 0 || i == inner.length())) {
        parts.add(inner.substring(start, i).strip());
        start = i + 1;
      }
    }
    return inner.isBlank() ? List.of() : parts;
  }
}
