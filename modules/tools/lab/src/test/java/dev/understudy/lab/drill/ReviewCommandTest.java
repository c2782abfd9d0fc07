package dev.understudy.lab.drill;

import static org.assertj.core.api.Assertions.assertThat;

import dev.understudy.lab.InEmptyProject;
import dev.understudy.lab.cli.Exit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

class ReviewCommandTest extends InEmptyProject {
  private Path file;

  @BeforeEach
  void nameFile() {
    file = folder.resolve("design.json");
  }

  @Test
  @DisplayName("The example can be copied and reviewed, and each finding names a notebook")
  void firstDraft() throws IOException {
    Files.writeString(file, lab.call("review", "--example").out());
    var review = lab.call("review", file.toString());
    assertThat(review.status()).as(review.err()).isEqualTo(Exit.DOES_NOT_HOLD);
    assertThat(review.out())
        .startsWith("first draft: 11 findings")
        .contains("N13  nothing stops the old primary", "the site     nobody");
    assertThat(review.out().lines()).allMatch(line -> line.length() <= 100);
  }

  @Test
  @DisplayName("A sound design has no findings, and says what each loss costs")
  void sound() throws IOException {
    Files.writeString(file, lab.call("review", "--example", "analytics").out());
    var review = lab.call("review", "--json", file.toString());
    assertThat(review.status()).as(review.out()).isEqualTo(Exit.HOLDS);
    JsonNode json = review.json();
    assertThat(json.path("schema").asString()).isEqualTo("understudy-review-1");
    assertThat(json.path("findings")).isEmpty();
    assertThat(json.path("losses").get(1).path("servedBy").asString()).isEqualTo("backup");
    assertThat(json.path("losses").get(1).path("rtoMillis").asLong()).isPositive();
  }

  @Test
  @Tag("thorough")
  @DisplayName("Every answer names who votes, and what it could not express")
  void namesVoters() throws IOException {
    Files.writeString(file, lab.call("review", "--example", "payments").out());
    JsonNode json = lab.call("review", "--json", file.toString()).json();
    assertThat(json.path("voters"))
        .extracting(JsonNode::asString)
        .containsExactly("athens", "byzantium", "cyrene");
    assertThat(json.path("notExpressed")).isNotEmpty();
    assertThat(
            lab.call("review", file.toString(), "--run", "lose:machine:athens").out())
        .contains("One vote each: athens, byzantium, cyrene", "Not expressed");
  }

  @Test
  @DisplayName("A row gives the command that shows its worst run, with names quoted for a shell")
  void showsTheRun() throws IOException {
    Files.writeString(
        file, lab.call("review", "--example", "analytics").out().replace("athens", "Bo's $db"));
    assertThat(lab.call("review", file.toString()).out())
        .contains("--run 'cut:machine:Bo'\\''s $db' --seed ");
    var run = lab.call("review", file.toString(), "--run", "cut:machine:Bo's $db");
    assertThat(run.status()).isEqualTo(Exit.HOLDS);
    assertThat(run.out()).contains("machine Bo's $db is cut off", "RPO 12.3 h");
    assertThat(lab.call("review", file.toString(), "--run", "cut:site").err())
        .contains("cut:site:piraeus");
  }

  @Test
  @DisplayName("A wrong file gets one line with the place and the nearest known word")
  void wrong() throws IOException {
    String example = lab.call("review", "--example", "shop").out();
    Files.writeString(file, example.replace("decisionByPerson", "decisionByPersn"));
    lab.call("review", file.toString())
        .assertRefused("line 12", "decisionByPersn", "did you mean decisionByPerson?");
    assertThat(lab.call("review").err()).contains("--example");
    assertThat(lab.call("review", "--example", "shoop").err()).contains("shop");
    assertThat(lab.call("review", folder.resolve("none.json").toString()).err())
        .contains("does not exist");
  }
}
