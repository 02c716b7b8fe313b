package io.scheduleddb.cli.terminal;

import io.scheduleddb.cli.terminal.TableColumn.Role;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/// Divides a terminal's width among the columns of a table. Columns get their minimum width in the
/// order of their importance, as far as they fit, and then share the rest.
final class TableLayout {
  static final int GAP = 2;

  /// Holds a generated job ID, which is useless if it is cut.
  private static final int MIN_KEY = 40;

  /// Holds a time with its offset.
  private static final int MIN_VALUE = 26;

  private static final int MIN_TEXT = 16;

  private TableLayout() {}

  /// Returns the width of each column, which is 0 for one that is omitted.
  ///
  /// @param needed the width of each column's content; 0 if it is empty
  static int[] widths(List<TableColumn> columns, int[] needed, int available) {
    int[] widths = new int[needed.length];
    int free = available + GAP;
    List<Integer> order =
        IntStream.range(0, needed.length)
            .filter(i -> needed[i] > 0)
            .boxed()
            .sorted(Comparator.comparingInt(i -> rank(columns.get(i).role())))
            .toList();
    for (int i : order) {
      int least = Math.min(minimum(columns.get(i).role(), needed[i], available), available);
      if (least + GAP <= free) {
        widths[i] = least;
        free -= least + GAP;
      }
    }
    for (int before = -1; free != before; ) {
      before = free;
      for (int i : order) {
        if (free > 0 && widths[i] > 0 && widths[i] < needed[i]) {
          int more = columns.get(i).role() == Role.KEY ? Math.min(free, needed[i] - widths[i]) : 1;
          widths[i] += more;
          free -= more;
        }
      }
    }
    return widths;
  }

  private static int rank(Role role) {
    return switch (role) {
      case KEY -> 0;
      case VALUE, TEXT, PROSE -> 1;
      case MINOR -> 2;
    };
  }

  private static int minimum(Role role, int needed, int available) {
    return switch (role) {
      case KEY -> Math.min(needed, Math.max(MIN_KEY, available / 2));
      case VALUE, MINOR -> needed <= MIN_VALUE ? needed : MIN_TEXT;
      case TEXT, PROSE -> Math.min(needed, MIN_TEXT);
    };
  }
}
