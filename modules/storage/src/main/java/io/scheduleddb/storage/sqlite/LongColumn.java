package io.scheduleddb.storage.sqlite;

import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/// A column whose long values are kept in [LongValues]. It holds either the value or an integer
/// that refers to it, so SQL must read it through the expressions of this class.
///
/// @param position the index among the columns that the row's checksum covers
/// @param maxInlineBytes the size of the longest value that stays in its row. It must never be
///   raised, because a value up to this size is assumed not to be a reference
public record LongColumn(String name, int position, boolean isText, int maxInlineBytes) {
  /// The bits of a reference that hold the size of its value. This is a storage format.
  static final int SIZE_BITS = 19;

  /// A longer value stays in its row, where it wastes less than 1%.
  static final int MAX_BYTES = (1 << SIZE_BITS) - 1;

  /// Returns an expression for the value of a text column.
  public static String text(String column) {
    return value(column, "TEXT");
  }

  /// Returns an expression for the value of a binary column.
  public static String blob(String column) {
    return value(column, "BLOB");
  }

  /// SQLite keeps the order of a subquery for `group_concat`. An `ORDER BY` inside the call would
  /// copy the parts to a temporary index, which takes at least four times as long.
  private static String value(String column, String type) {
    String parts =
        ("SELECT substr(CAST(group_concat(part, '') AS BLOB), 1, %s & %d)"
                + " FROM (SELECT part FROM long_value WHERE %s ORDER BY address) ordered_parts")
            .formatted(column, MAX_BYTES, isPartOf(column));
    return "CAST(" + either(column, "(" + parts + ")", column) + " AS " + type + ")";
  }

  /// Returns an expression for the size of a column's value in bytes, which is 0 for NULL.
  public static String size(String column) {
    return either(column, column + " & " + MAX_BYTES, "coalesce(octet_length(" + column + "), 0)");
  }

  /// Returns an expression for the reference that a column holds, which is 0 if it holds none.
  public static String reference(String column) {
    return either(column, column, "0");
  }

  /// Returns the condition that a row of `long_value` belongs to a reference.
  static String isPartOf(String reference) {
    return "address BETWEEN (%1$s & ~%2$d) AND %1$s - 1".formatted(reference, MAX_BYTES);
  }

  private static String either(String column, String ofReference, String ofValue) {
    return "CASE WHEN typeof(%s) = 'integer' THEN %s ELSE %s END"
        .formatted(column, ofReference, ofValue);
  }

  /// Returns the condition that this column holds a value that belongs in [LongValues].
  public String isMisplaced() {
    return "octet_length(%s) BETWEEN %d AND %d".formatted(name, maxInlineBytes + 1, MAX_BYTES);
  }

  /// Returns the bytes of this column's value in `row` if it belongs in [LongValues], and otherwise
  /// null.
  byte @Nullable [] longValueIn(@Nullable Object[] row) {
    Object value = row[position];
    // A character takes at most three bytes.
    if (value instanceof String text && 3L * text.length() > maxInlineBytes) {
      value = text.getBytes(StandardCharsets.UTF_8);
    }
    return value instanceof byte[] bytes
            && bytes.length > maxInlineBytes
            && bytes.length <= MAX_BYTES
        ? bytes
        : null;
  }
}
