package io.scheduleddb.cli.terminal;

import java.io.PrintStream;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/// Writes the rows of a table to a terminal, within its width and without empty columns. If later
/// rows need another layout, it repeats the header.
final class FittedTable {
  private final PrintStream out;
  private final List<TableColumn> columns;
  private final int available;
  private final int[] needed;
  private int[] widths = {};

  FittedTable(PrintStream out, List<TableColumn> columns, int available) {
    this.out = out;
    this.columns = columns;
    this.available = available;
    this.needed = new int[columns.size()];
  }

  void write(List<List<String>> rows) {
    if (rows.isEmpty()) {
      return;
    }
    rows.forEach(this::measure);
    int[] layout = TableLayout.widths(columns, needed, available);
    if (needsHeader(layout)) {
      widths = layout;
      writeRow(columns.stream().map(TableColumn::title).toList());
    }
    widths = layout;
    rows.forEach(this::writeRow);
  }

  /// Returns the titles of the columns that have values, but didn't fit.
  List<String> hidden() {
    return IntStream.range(0, widths.length)
        .filter(i -> needed[i] > 0 && widths[i] == 0)
        .mapToObj(i -> columns.get(i).title())
        .toList();
  }

  private void measure(List<String> row) {
    for (int i = 0; i < needed.length; i++) {
      if (!row.get(i).equals(TableWriter.EMPTY)) {
        int width = Math.max(columns.get(i).title().length(), ScreenText.width(row.get(i)));
        needed[i] = Math.max(needed[i], width);
      }
    }
  }

  /// The last column can grow without moving another.
  private boolean needsHeader(int[] layout) {
    int first = Arrays.mismatch(widths, layout);
    return first >= 0
        && (widths.length == 0
            || widths[first] == 0
            || layout[first] == 0
            || IntStream.range(first + 1, layout.length).anyMatch(i -> layout[i] + widths[i] > 0));
  }

  private void writeRow(List<String> row) {
    StringBuilder line = new StringBuilder();
    int start = 0;
    for (int i = 0; i < widths.length; i++) {
      if (widths[i] == 0) {
        continue;
      }
      if (columns.get(i).role() == TableColumn.Role.PROSE) {
        line.append(String.join("\n" + " ".repeat(start), ScreenText.wrap(row.get(i), widths[i])));
      } else {
        String cell = ScreenText.cut(row.get(i), widths[i]);
        line.append(cell).repeat(' ', widths[i] - ScreenText.width(cell) + TableLayout.GAP);
      }
      start += widths[i] + TableLayout.GAP;
    }
    out.println(line.toString().stripTrailing());
  }
}
