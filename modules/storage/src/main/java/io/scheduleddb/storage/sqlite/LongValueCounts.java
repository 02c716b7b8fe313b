package io.scheduleddb.storage.sqlite;

import java.util.List;
import java.util.stream.Collectors;

/// Compares the `uses` of the parts in [LongValues] with the references that exist. A count that is
/// too low would delete a value that is still needed. The session must be entered.
///
/// @param tables all tables that may hold references
public record LongValueCounts(Session session, List<CheckedTable> tables) {
  /// A hash of 31 bits, so that sums don't overflow.
  private static final String HASH =
      "((address % 2147483647) * (address % 2147483647) % 2147483647 + 1)";

  /// Throws a `SqliteStorageException` that reports corruption if a count is wrong.
  public void verify() {
    if (!areCorrect()) {
      throw session.damaged("table long_value doesn't match the references to it");
    }
  }

  private boolean areCorrect() {
    return session
        .ask("SELECT coalesce(sum(uses * " + HASH + "), 0) FROM long_value")
        .equals(session.ask("SELECT coalesce(sum(" + HASH + "), 0) FROM " + usedParts()));
  }

  /// Corrects the counts, and deletes the parts that no row refers to.
  public void recount() {
    if (!areCorrect()) {
      session.run(
          """
          CREATE TABLE recounted (address INTEGER PRIMARY KEY, uses INTEGER);
          INSERT INTO recounted SELECT address, 1 FROM %s WHERE true
            ON CONFLICT DO UPDATE SET uses = uses + 1;
          DELETE FROM long_value WHERE address NOT IN (SELECT address FROM recounted);
          UPDATE long_value SET uses = recounted.uses FROM recounted
            WHERE recounted.address = long_value.address AND recounted.uses <> long_value.uses;
          DROP TABLE recounted\
          """
              .formatted(usedParts()));
    }
  }

  /// Returns a subquery that has the address of a part once for each reference to it.
  private String usedParts() {
    return tables.stream()
        .flatMap(table ->
            table.longColumns().stream()
                .map(column ->
                    "SELECT address FROM %s CROSS JOIN long_value WHERE typeof(%s) = 'integer' AND %s"
                        .formatted(
                            table.name(), column.name(), LongColumn.isPartOf(column.name()))))
        .collect(Collectors.joining(" UNION ALL ", "(", ")"));
  }
}
