package io.scheduleddb.cli.terminal;

import jakarta.json.JsonObject;
import java.util.function.Function;

/// A table column.
///
/// @param wide whether the column appears only in wide tables
/// @param text extracts the cell from a row; empty if there is no value
public record TableColumn(
    String title, boolean wide, Role role, Function<JsonObject, String> text) {

  /// Determines what happens to a column if a terminal is too narrow for the table.
  public enum Role {
    /// Identifies the row, so it is kept. A table's first column always has this role.
    KEY,
    /// Shown whole or omitted, unless it is very long.
    VALUE,
    /// A value that is omitted first.
    MINOR,
    /// Cut to make room for other columns.
    TEXT,
    /// Continued on further lines. It must be the last column.
    PROSE
  }

  public TableColumn as(Role other) {
    return new TableColumn(title, wide, other, text);
  }

  public static TableColumn of(String title, Function<JsonObject, String> text) {
    return new TableColumn(title, false, Role.VALUE, text);
  }

  /// Returns a column that shows a field unchanged.
  public static TableColumn field(String title, String name) {
    return of(title, row -> JsonFields.text(row, name));
  }

  public static TableColumn wide(String title, Function<JsonObject, String> text) {
    return new TableColumn(title, true, Role.VALUE, text);
  }
}
