package dev.understudy.coach;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CatalogueTest {
  @TempDir
  private Path folder;

  @Test
  @DisplayName("An exercise can be found by several names")
  void names() {
    Exercise tiny = TinyExercise.in(folder);
    Catalogue catalogue = new Catalogue(folder);
    for (String name : new String[] {"1", "01", "E01", "e1", "01-tiny", "tiny"}) {
      assertThat(catalogue.find(name)).as(name).contains(tiny);
    }
    assertThat(catalogue.find("02")).isEmpty();
    assertThat(catalogue.find("tin")).isEmpty();
    assertThat(tiny.name()).isEqualTo("E01 tiny");
    assertThat(tiny.points()).isEqualTo(3);
  }

  @Test
  @DisplayName("Other files and folders are ignored, and a folder without exercises is an error")
  void none() throws IOException {
    Files.createDirectories(folder.resolve("target"));
    Files.createDirectories(folder.resolve("1-short"));
    assertThatThrownBy(() -> new Catalogue(folder).all()).hasMessageContaining("no exercises in");
    assertThatThrownBy(() -> new Catalogue(folder.resolve("nowhere")).all())
        .hasMessageContaining("no exercises in");
  }

  @ParameterizedTest
  @DisplayName("A folder with an exercise.json is listed or refused, and others can still be named")
  @ValueSource(
      strings = {
        "exercises/25-Chain",
        "exercises/5-chain",
        "exercises/.25-chain",
        "exercises/week/25-chain",
        "exercises/01-tiny/25-chain",
        "25-chain"
      })
  void stray(String name) {
    Path exercises = folder.resolve("exercises");
    Exercise tiny = TinyExercise.in(exercises);
    TinyExercise.write(folder.resolve("in/pat/lab"), "a copy of the course");
    TinyExercise.in(folder.resolve("in/pat/exercises"));
    Catalogue catalogue = new Catalogue(exercises);
    assertThat(catalogue.at(folder)).containsExactly(tiny);
    TinyExercise.write(folder.resolve(name).resolve("exercise.json"), "{}");
    assertThatThrownBy(() -> catalogue.at(folder))
        .hasMessageContaining(Path.of(name) + " has an exercise.json, and would be left out");
    assertThat(catalogue.find("01")).contains(tiny);
  }

  @Test
  @DisplayName("A mutant with a wrong name is refused, and an editor's copy is not")
  void misnamedMutant() {
    Exercise tiny = TinyExercise.in(folder);
    TinyExercise.write(tiny.folder().resolve("mutants/1.txt~"), "");
    assertThat(tiny.mutants()).hasSize(3);
    TinyExercise.write(tiny.folder().resolve("mutants/4.text"), "");
    assertThatThrownBy(tiny::mutants).hasMessageContaining("4.text would not be tried");
  }

  @ParameterizedTest(name = "{0} -> {1}: {2}")
  @DisplayName("An incomplete description is refused with the missing part")
  @CsvSource(
      delimiter = '|',
      value = {
        "\"minutes\": 5 | \"minutes\": 0 | needs minutes",
        "\"minutes\": 5 | \"minutes\": 5, \"after\": \"none\" | needs as after the folder",
        "\"tiny\" | \" \" | needs title",
        "\"Tiny\" | \"tiny.Tiny\" | needs className",
        "\"points\": 1 | \"points\": 0 | needs for each group a name, a title and points",
        "\"points\": 1 | \"weight\": 1 | line 2: /groups/0/weight is not a field here",
        "\"points\": 2 | \"points\": 7.5 | line 3: /groups/1/points must be a whole number",
        "\"points\": 2 | \"points\": 2, \"points\": 3 | line 3: not JSON: Duplicate Object property",
        "\"points\": 1}, | \"points\": 1}]} | line 3: not JSON: more follows",
        "\"points\": 1}, | \"points\": 1}, null, | line 2: /groups/1 must be an object",
        "\"large\" | \"small\" | line 3: it needs another name for each group",
        "{\"title\" | \"title\" | exercise.json",
      })
  void notWhole(String find, String replace, String complaint) throws IOException {
    TinyExercise.in(folder);
    Path facts = folder.resolve("01-tiny/exercise.json");
    String text = Files.readString(facts);
    assertThat(text).contains(find);
    Files.writeString(facts, text.replace(find, replace));
    assertThatThrownBy(() -> new Catalogue(folder).all())
        .isInstanceOf(ExerciseException.class)
        .hasMessageContaining(complaint);
  }
}
