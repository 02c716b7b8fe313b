package io.scheduleddb.storage.table;

import io.scheduleddb.storage.sqlite.CheckedTable;
import io.scheduleddb.storage.sqlite.LongValues;
import io.scheduleddb.storage.sqlite.Row;
import io.scheduleddb.storage.sqlite.Session;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Finds the [LongValues] that a row may repeat, so that it can share them. Only rows of the same
/// execution share values, which needs no index of contents and confines damage to one execution.
final class SharedOutput {
  /// The keys of the notes that each attempt can have, without its number.
  private static final List<String> OUTPUTS = List.of("!trace:", "!log:", "!result:");

  private static final String EXECUTION = " WHERE job = ?1 AND due = ?2";
  private static final String SAME_OUTPUT =
      references(
          "SELECT content AS found FROM execution_input"
              + EXECUTION
              + " AND name > ?3 AND name < ?3 || ':' LIMIT 32");

  /// An excerpt is the beginning of its result, which is stored first. Otherwise an attempt may
  /// repeat the previous one, or be moving between the two tables.
  private static final String OF_ATTEMPT =
      references(
          """
          SELECT content AS found FROM execution_input%1$s AND name = '!result:' || ?3
          UNION ALL SELECT * FROM (SELECT excerpt FROM attempt%2$s)
          UNION ALL SELECT * FROM (SELECT error_message FROM attempt%2$s)
          UNION ALL SELECT excerpt FROM ledger%1$s
          UNION ALL SELECT error_message FROM ledger%1$s\
          """
              .formatted(EXECUTION, EXECUTION + " AND number <= ?3 ORDER BY number DESC LIMIT 2"));

  private SharedOutput() {}

  private static String references(String query) {
    return "SELECT DISTINCT found FROM (" + query + ") WHERE typeof(found) = 'integer'";
  }

  /// Returns the candidates for a row with these values.
  static Supplier<List<Long>> of(Session session, CheckedTable table, @Nullable Object[] row) {
    return switch (table.name()) {
      case "execution_input" -> () -> ofNote(session, row);
      case "attempt", "ledger" -> () -> ofAttempt(session, row, table.covered().indexOf("number"));
      default -> LongValues.UNSHARED;
    };
  }

  private static List<Long> ofNote(Session session, @Nullable Object[] row) {
    return OUTPUTS.stream()
        .filter(String.valueOf(row[2])::startsWith)
        .findFirst()
        .map(kind -> session.sql(SAME_OUTPUT).values(row, 0, 2).text(kind).all(Row::number))
        .orElse(List.of());
  }

  private static List<Long> ofAttempt(Session session, @Nullable Object[] row, int number) {
    return session
        .sql(OF_ATTEMPT)
        .values(row, 0, 2)
        .values(row, number, number + 1)
        .all(Row::number);
  }
}
