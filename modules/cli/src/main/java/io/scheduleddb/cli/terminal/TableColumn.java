package io.scheduleddb.cli.terminal;

import jakarta.json.JsonObject;
import java.util.function.Function;

/// A table column.
///
/// @param wide whether the column appears only in wide tables
/// @param text extracts the cell from a row; empty if there is no value
public record TableColumn(String title, boolean wide, Function<JsonObject, String> text) {

  public static TableColumn of(String title, Function<JsonObject, String> text) {
    return new TableColumn(title, false, text);
  }

  /// Returns a column that shows a field unchanged.
  public static TableColumn field(String title, String name) {
    return of(title, row -> JsonFields.text(row, name));
  }

  public static TableColumn wide(String title, Function<JsonObject, String> text) {
    return new TableColumn(title, true, text);
  }
}
