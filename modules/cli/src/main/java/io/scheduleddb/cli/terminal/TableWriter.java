package io.scheduleddb.cli.terminal;

import jakarta.json.JsonObject;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Writes a table of any length. The first rows determine the column widths, which grow as later
/// rows require.
final class TableWriter {
  /// The number of rows that are buffered to compute the widths.
  private static final int BUFFERED_ROWS = 500;

  static final String EMPTY = "-";

  private static final String GAP = "   ";

  private final PrintStream out;
  private final List<TableColumn> columns;
  private final List<List<String>> rows = new ArrayList<>();
  private final int[] widths;
  private final @Nullable FittedTable fitted;
  private boolean headerWritten;

  /// @param available the terminal's width, or 0 if `out` isn't a terminal
  TableWriter(PrintStream out, List<TableColumn> columns, int available) {
    this.fitted = available > 0 ? new FittedTable(out, columns, available) : null;
    this.out = out;
    this.columns = List.copyOf(columns);
    this.widths = columns.stream().mapToInt(each -> each.title().length()).toArray();
  }

  void add(JsonObject row) {
    rows.add(columns.stream().map(each -> cell(each.text().apply(row))).toList());
    if (rows.size() >= BUFFERED_ROWS) {
      flush();
    }
  }

  private static String cell(String text) {
    return text.isEmpty() ? EMPTY : CellText.clean(text);
  }

  /// Returns the titles of the columns that didn't fit the terminal.
  List<String> hidden() {
    return fitted == null ? List.of() : fitted.hidden();
  }

  void flush() {
    if (fitted != null) {
      fitted.write(rows);
    } else {
      writePiped();
    }
    rows.clear();
    out.flush();
  }

  private void writePiped() {
    for (List<String> row : rows) {
      for (int i = 0; i < widths.length; i++) {
        widths[i] = Math.max(widths[i], CellText.width(row.get(i)));
      }
    }
    if (!headerWritten && !rows.isEmpty()) {
      headerWritten = true;
      write(columns.stream().map(TableColumn::title).toList());
    }
    rows.forEach(this::write);
  }

  private void write(List<String> row) {
    StringBuilder line = new StringBuilder();
    for (int i = 0; i < row.size(); i++) {
      line.append(row.get(i));
      if (i < row.size() - 1) {
        line.repeat(' ', widths[i] - CellText.width(row.get(i))).append(GAP);
      }
    }
    out.println(line);
  }
}
