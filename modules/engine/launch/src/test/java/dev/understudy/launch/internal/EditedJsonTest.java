package dev.understudy.launch.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.core.type.TypeReference;

class EditedJsonTest {
  private static final TypeReference<Toy> TOY = new TypeReference<>() {};

  record Toy(int legs, List<String> names) {}

  /** A bar is a line break, and an apostrophe a quotation mark. */
  private static EditedJson json(String text) {
    String json = text.replace("|", "\r\n").replace('\'', '"');
    return EditedJson.of(Path.of("toy.json"), json, IllegalArgumentException::new);
  }

  @ParameterizedTest
  @CsvSource(delimiter = ';', quoteCharacter = '`', textBlock = """
      {|'legs': 3.5|}                     ; 2: /legs must be a whole number
      {|'legs': 4.00000000000000000001}   ; 2: /legs must be a whole number
      {|'legs': '3.5'}                    ; 2: /legs must be a whole number
      {|'legs': 4294967300}               ; 2: /legs must be a whole number
      {|'legs': 1e999999999}              ; 2: /legs must be a whole number
      {|'legs': 1e99999999999}            ; 2: not JSON
      {'legs': 4,|'legs': 2|}             ; 2: not JSON: Duplicate Object property "legs"
      {'legs': 4}||{}                     ; 3: not JSON: more follows
      {'legs': 4}|, 'names': []}          ; 2: not JSON
      {'names': ['a',|null|]}             ; 2: /names/1 must be a text in quotes
      {|'names': 'a'}                     ; 2: /names must be a list
      {|'arms': 2,|'legs': 2|}            ; 2: /arms is not a field here, only legs, names
      |null                               ; 2: expected an object
      |                                   ; 1: not JSON: it is empty
      """)
  @DisplayName("What cannot be read exactly is refused with its line")
  void refused(String text, String message) {
    assertThatThrownBy(() -> json(text).as(TOY))
        .hasMessageStartingWith("toy.json, line " + message);
  }

  @Test
  @DisplayName("A number keeps its value, however it is spelled")
  void numbers() {
    for (String four : List.of("4", "4.0", "0.4e1", "'4'")) {
      assertThat(json("{'legs': " + four + "}").as(TOY).legs()).as(four).isEqualTo(4);
    }
    assertThat(json("[1.50, 100.0, 0.10000000000000000001]").tree())
        .hasToString("[1.5,100.0,0.10000000000000000001]");
  }

  @Test
  @DisplayName("A missing value has the line of its object")
  void missing() {
    assertThat(json("[{'legs': 1},|{|'names': []}]").wrong("/1/legs", "no legs"))
        .hasMessage("toy.json, line 2: no legs");
  }
}
