package io.scheduleddb.storage.sqlite;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// Deletes rows of a table that has [LongColumn]s, and releases their [LongValues].
///
/// The rows are selected first. `RETURNING` would create a temporary table for each statement,
/// which costs more than a second lookup.
public final class RowDeletion {
  private final CheckedTable table;
  private final String select;
  private final String delete;

  /// @param size an expression for the number that [#run] returns for each row
  /// @param where the `WHERE` clause
  public RowDeletion(CheckedTable table, String size, String where) {
    this.table = table;
    select = "SELECT " + table.references(size) + " FROM " + table.name() + " " + where;
    delete = "DELETE FROM " + table.name() + " " + where;
  }

  /// Deletes the matching rows, and returns their sizes.
  ///
  /// @param parameters each is a `Long` or a `String`
  public List<Long> run(Session session, @Nullable Object... parameters) {
    List<Long> sizes =
        session
            .longValues()
            .release(table, session.sql(select).values(parameters, 0, parameters.length));
    if (!sizes.isEmpty()) {
      session.sql(delete).values(parameters, 0, parameters.length).run();
    }
    return sizes;
  }
}
