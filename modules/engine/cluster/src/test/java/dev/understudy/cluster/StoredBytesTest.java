package dev.understudy.cluster;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.cluster.StoredSamples.Colour;
import dev.understudy.cluster.StoredSamples.Point;
import dev.understudy.cluster.StoredSamples.Shape;
import dev.understudy.cluster.internal.CodecAccess;
import dev.understudy.cluster.internal.codec.Packed;
import dev.understudy.cluster.internal.codec.RecordSerializer;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * Compares what the codecs write and read with golden files that this test wrote on the jars of release
 * 2.0.0. Digests between members, hashes of types and checksums of backups depend on these bytes. So
 * if a new Jackson changes a line, set Jackson up to write the old one, and leave the file as it is.
 *
 * <p>In the files, {@code <e4>} is a byte or a character that is not printable ASCII.
 */
class StoredBytesTest {
  private static final RecordSerializer NODE = new RecordSerializer();

  private record Whole(int v) {}

  private record Fraction(double v) {}

  private record Flag(boolean v) {}

  private record Text(String v) {}

  private record Constant(Colour v) {}

  private record Time(Duration v) {}

  private record Numbers(List<Integer> v) {}

  private record Case(Shape v) {}

  private final List<String> lines = new ArrayList<>();

  @Test
  @DisplayName("A node's records have the bytes of release 2.0.0, and read back as they were")
  void records() throws IOException {
    StoredSamples.common().forEach(this::writeRecord);
    StoredSamples.unlisted().forEach(this::writeRecord);
    assertGolden("records.txt");
  }

  @Test
  @DisplayName("A machine's values have the texts, digests and forms of release 2.0.0")
  void values() throws IOException {
    StoredSamples.common().forEach(this::writeValue);
    StoredSamples.ofMachines().forEach(this::writeValue);
    assertGolden("values.txt");
  }

  @Test
  @DisplayName("JSON that nobody wrote in this way is read or refused as release 2.0.0 did")
  void changedJson() throws IOException {
    readField(Whole.class, "null", "1.0", "1.5", "\"1\"", "\"\"", "true", "3000000000", "[1]");
    readField(Fraction.class, "null", "1", "\"1.5\"", "\"NaN\"", "NaN");
    readField(Flag.class, "null", "1", "\"true\"");
    readField(Text.class, "null", "1", "1.10", "true", "[]", "\"\\ud83e\"", "\"\t\"", "'a'");
    readField(Constant.class, "\"RED\"", "\"red\"", "\" RED\"", "\"\"", "0", "\"0\"");
    readField(Time.class, "\"PT1S\"", "1", "\"\"");
    readField(Numbers.class, "1", "\"\"", "[null]", "[\"1\"]", "[1,]");
    readField(Case.class, "{}", "{\"Nothing\":{}}", "{\"Nothing\":null}", "{\"Other\":{}}");
    Stream.of(
            "{\"x\":1,\"y\":2}",
            "{\"y\":1}",
            "{\"y\":1,\"x\":2,\"z\":3}",
            "{\"y\":1,\"y\":3,\"x\":2}",
            "{\"y\":1,\"X\":2}",
            "{\"y\":1,\"x\":2} ",
            "{\"y\":1,\"x\":2}{}",
            "{\"y\":1,\"x\":2}x",
            "[1,2]",
            "null",
            "")
        .forEach(json -> read(Point.class, json));
    assertGolden("changed-json.txt");
  }

  private void writeRecord(Record sample) {
    Map<String, String> written = new LinkedHashMap<>();
    written.put("node", checked(NODE, sample));
    written.put("simulated", checked(RecordSerializer.REPEATABLE, sample));
    written.put("sorted", new RecordCodec().encode(sample).toString(ISO_8859_1));
    written.put("binary", checked(NODE.binary(), sample));
    add(sample, written);
  }

  private static String checked(RecordSerializer codec, Record sample) {
    Buffer bytes = codec.encode(sample);
    Record copy = codec.decode(bytes, sample.getClass());
    assertSameContent(copy, sample);
    assertThat(codec.encode(copy)).as("%s, written again", sample).isEqualTo(bytes);
    return bytes.toString(ISO_8859_1);
  }

  @SuppressWarnings("unchecked") // it is the class of the sample
  private <T> void writeValue(T sample) {
    ValueCodec<T> codec = ValueCodec.of((Class<T>) sample.getClass());
    String text = codec.encode(sample);
    T copy = codec.decode(text);
    assertSameContent(copy, sample);
    assertThat(codec.encode(copy)).as("%s, written again", sample).isEqualTo(text);
    Map<String, String> written = new LinkedHashMap<>();
    written.put("text", text);
    written.put("packed", Packed.write(CodecAccess.of(codec), sample));
    written.put("digest", HexFormat.of().toHexDigits(codec.digest(sample)));
    written.put("hash of form", HexFormat.of().toHexDigits(codec.form().hashCode()));
    add(sample, written);
  }

  /** The equals of a record compares arrays by identity, and AssertJ's comparison rounds fractions. */
  private static void assertSameContent(Object copy, Object sample) {
    assertThat(copy)
        .usingRecursiveComparison()
        .withEqualsForType(Double::equals, Double.class)
        .withEqualsForType(Float::equals, Float.class)
        .withEqualsForType(JsonObject::equals, JsonObject.class)
        .withEqualsForType(JsonArray::equals, JsonArray.class)
        .isEqualTo(sample);
  }

  /** Codecs that write the same share a line. */
  private void add(Object sample, Map<String, String> written) {
    Map<String, String> codecs = new LinkedHashMap<>();
    written.forEach((codec, bytes) -> codecs.merge(bytes, codec, (one, next) -> one + ", " + next));
    codecs.forEach((bytes, names) ->
        lines.add(sample.getClass().getSimpleName() + " (" + names + "): " + bytes));
  }

  private void readField(Class<?> type, String... values) {
    Stream.of(values).forEach(value -> read(type, "{\"v\":" + value + "}"));
  }

  private void read(Class<?> type, String json) {
    lines.add(type.getSimpleName() + " " + json
        + " node: " + orRefused(() -> NODE.decode(Buffer.buffer(json), type))
        + ", machine: " + orRefused(() -> ValueCodec.of(type).decode(json)));
  }

  private static Object orRefused(Supplier<Object> reading) {
    try {
      return reading.get();
    } catch (IllegalArgumentException _) {
      return "refused";
    }
  }

  private void assertGolden(String name) throws IOException {
    Path golden = Path.of("src/test/resources/golden", name);
    String text = lines.stream().map(line -> printable(line) + "\n").collect(Collectors.joining());
    if (Boolean.getBoolean("understudy.golden.update")) {
      Files.createDirectories(golden.getParent());
      Files.writeString(golden, text);
    }
    assertThat(text.lines()).containsExactlyElementsOf(Files.readAllLines(golden));
  }

  private static String printable(String line) {
    return line.chars()
        .mapToObj(c -> c < ' ' || c > '~' || c == '<'
            ? "<" + Integer.toHexString(c) + ">"
            : Character.toString(c))
        .collect(Collectors.joining());
  }
}
