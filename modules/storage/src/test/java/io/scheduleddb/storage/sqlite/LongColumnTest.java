package io.scheduleddb.storage.sqlite;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.Statement;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LongColumnTest {
  @Test
  void partsAreJoinedInOrderWhicheverWaySqliteScans(@TempDir Path directory) throws Exception {
    try (Connection connection =
            DriverManager.getConnection("jdbc:sqlite:" + directory.resolve("a.db"));
        Statement sql = connection.createStatement()) {
      sql.execute("CREATE TABLE long_value (address INTEGER PRIMARY KEY, part BLOB)");
      sql.execute("INSERT INTO long_value VALUES (0, 'ab'), (2, 'cd'), (4, 'e')");
      sql.execute("PRAGMA reverse_unordered_selects = ON");

      try (ResultSet value =
          sql.executeQuery("SELECT " + LongColumn.text("body") + " FROM (SELECT 5 AS body)")) {
        assertEquals("abcde", value.getString(1));
      }
    }
  }
}
