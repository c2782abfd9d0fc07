package shop;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/** The SQL database with the report, which all instances share. Each method blocks. */
public record Database(String url) {
  void create() throws SQLException {
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement()) {
      statement.execute("CREATE TABLE report (id INT PRIMARY KEY, body VARCHAR, token BIGINT NOT NULL)");
      statement.execute("INSERT INTO report VALUES (1, 'no report yet', 0)");
    }
  }

  /** Compares the fencing token and writes, in one statement. False if the token is stale. */
  boolean store(String body, long token) throws SQLException {
    try (Connection connection = DriverManager.getConnection(url);
        PreparedStatement update = connection.prepareStatement(
            "UPDATE report SET body = ?, token = ? WHERE id = 1 AND token <= ?")) {
      update.setString(1, body);
      update.setLong(2, token);
      update.setLong(3, token);
      return update.executeUpdate() == 1;
    }
  }

  String report() throws SQLException {
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery("SELECT body FROM report WHERE id = 1")) {
      return row.next() ? row.getString("body") : null;
    }
  }
}
