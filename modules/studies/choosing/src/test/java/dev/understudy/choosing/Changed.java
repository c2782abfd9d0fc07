package dev.understudy.choosing;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.LocalDate;

/** Examples in which something was changed. */
final class Changed {
  static final LocalDate TODAY = LocalDate.parse("2026-06-30");

  private Changed() {}

  /** Changes are written as {@code old -> new}, and separated by {@code ;}. */
  static String json(Example example, String changes) {
    String json = example.json(TODAY);
    for (String change : changes.split(" ; ")) {
      String[] oldAndNew = change.split(" -> ", 2);
      assertThat(json).contains(oldAndNew[0]);
      json = json.replace(oldAndNew[0], oldAndNew[1]);
    }
    return json;
  }

  static Design design(Example example, String changes) {
    return Design.read(json(example, changes).getBytes(StandardCharsets.UTF_8));
  }

  /** The example without a change. */
  static Design design(Example example) {
    return Design.read(example.json(TODAY).getBytes(StandardCharsets.UTF_8));
  }
}
