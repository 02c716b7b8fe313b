package io.scheduleddb.storage.sqlite;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// An index as the database's own schema describes it. Every index of this project consists of
/// plain columns in ascending binary order.
///
/// @param columns the values of an entry, which end with the key of its row
/// @param condition the `WHERE` clause of a partial index, or null
/// @param isTable whether this is the primary key of a `WITHOUT ROWID` table, which stores the rows
record StoredIndex(String name, List<String> columns, @Nullable String condition, boolean isTable) {
  private static final Pattern CONDITION = Pattern.compile("(?is)\\)\\s*WHERE\\s+(.+)");

  private static final String OF_TABLE =
      """
      SELECT list.name, (SELECT sql FROM sqlite_schema WHERE name = list.name),
        list.origin = 'pk' AND (SELECT wr FROM pragma_table_list(?1))
      FROM pragma_index_list(?1) AS list\
      """;

  private static final String COLUMNS =
      "SELECT coalesce(name, 'rowid') FROM pragma_index_xinfo(?) ORDER BY seqno";

  /// Returns the indexes of a table. The session must be entered.
  static List<StoredIndex> of(Session session, String table) {
    return session
        .sql(OF_TABLE)
        .text(table)
        .all(row -> {
          String name = row.text();
          Matcher partial = CONDITION.matcher(String.valueOf(row.textOrNull()));
          boolean isTable = row.flag();
          List<String> columns = session.sql(COLUMNS).text(name).all(Row::text);
          return new StoredIndex(name, columns, partial.find() ? partial.group(1) : null, isTable);
        });
  }

  /// Returns the query that reads the entries in their stored order.
  String scan(String table) {
    return "SELECT %s FROM %s INDEXED BY %s%s"
        .formatted(
            String.join(", ", columns),
            table,
            name,
            condition == null ? "" : " WHERE " + condition);
  }
}
