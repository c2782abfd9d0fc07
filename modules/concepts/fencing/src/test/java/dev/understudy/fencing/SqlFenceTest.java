package dev.understudy.fencing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Runs the statement of this module's README in a real database. */
class SqlFenceTest {
  @Test
  @DisplayName("The README's statement takes the same or a higher token, and no lower one")
  void statement() throws IOException, SQLException {
    Matcher sql =
        Pattern.compile("(?s)```sql\\R(.*?)```").matcher(Files.readString(Path.of("README.md")));
    assertThat(sql.find()).isTrue();
    try (Connection database = DriverManager.getConnection("jdbc:h2:mem:");
        Statement plain = database.createStatement()) {
      plain.execute(
          "CREATE TABLE report (id INT PRIMARY KEY, body VARCHAR, token BIGINT NOT NULL)");
      plain.execute("INSERT INTO report VALUES (7, '', 0)");
      try (PreparedStatement update = database.prepareStatement(sql.group(1))) {
        assertThat(write(update, "athens", 1)).isOne();
        assertThat(write(update, "cyrene, a draft", 2)).isOne();
        assertThat(write(update, "cyrene", 2)).isOne();
        assertThat(write(update, "athens, late", 1)).isZero();
      }
      try (ResultSet row = plain.executeQuery("SELECT body FROM report")) {
        assertThat(row.next()).isTrue();
        assertThat(row.getString(1)).isEqualTo("cyrene");
      }
    }
  }

  private static int write(PreparedStatement update, String body, long token) throws SQLException {
    update.setString(1, body);
    update.setLong(2, token);
    update.setInt(3, 7);
    update.setLong(4, token);
    return update.executeUpdate();
  }
}
