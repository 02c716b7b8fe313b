package io.scheduleddb.storage.sqlite;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A result row whose columns are read sequentially, in the order of the query.
public final class Row {
  private static final @Nullable Object[] NONE = {};

  private final SqlStatement statement;
  private int read;

  /// The columns that [#verify] has fetched, and how many of them have been consumed.
  private @Nullable Object[] verified = NONE;

  private int consumed;

  Row(SqlStatement statement) {
    this.statement = statement;
  }

  /// Resets to the first column, for the next row.
  void begin() {
    read = 0;
    verified = NONE;
    consumed = 0;
  }

  /// Fetches the next columns, which must be [CheckedTable#selectList], and verifies their checksum
  /// before anything decodes them. The caller then reads the columns as usual; the checksum column
  /// is skipped.
  ///
  /// @throws SqliteStorageException if the checksum doesn't match
  public Row verify(CheckedTable table) {
    return reading(verifiedColumns(table));
  }

  /// Like [#verify], for [CheckedTable#wholeSelectList].
  public Row verifyWhole(CheckedTable table) {
    return reading(verifiedRow(table));
  }

  private Row reading(@Nullable Object[] values) {
    verified = values;
    consumed = 0;
    return this;
  }

  /// Like [#verify], but returns the values.
  public @Nullable Object[] verifiedColumns(CheckedTable table) {
    @Nullable Object[] values = values(table.columns().size());
    return require(table.matches(values, statement.readNumberOrNull(read++)), table, values);
  }

  /// Like [#verifyWhole], but returns the values.
  public @Nullable Object[] verifiedRow(CheckedTable table) {
    @Nullable Object[] values = values(table.width());
    return require(
        table.accepts(table.checksum(values), statement.readNumberOrNull(read++)), table, values);
  }

  private @Nullable Object[] require(
      boolean isIntact, CheckedTable table, @Nullable Object[] values) {
    if (!isIntact) {
      throw statement.damaged(
          "a row of table %s (%s %s) doesn't match its checksum"
              .formatted(table.name(), table.columns().getFirst(), values[0]));
    }
    return values;
  }

  /// Reads the next columns by their declared types.
  public @Nullable Object[] values(int count) {
    @Nullable Object[] values = new Object[count];
    for (int i = 0; i < count; i++) {
      values[i] = statement.readValue(read++);
    }
    return values;
  }

  /// Reads the next columns by the types of their stored values.
  public @Nullable Object[] storedValues(int count) {
    @Nullable Object[] values = new Object[count];
    for (int i = 0; i < count; i++) {
      values[i] = statement.readStoredValue(read++);
    }
    return values;
  }

  /// Reads the columns of [CheckedTable#references] that follow the first, and returns the
  /// references that they hold.
  public List<Long> references(CheckedTable table) {
    List<Long> references = new ArrayList<>(0);
    for (int i = 0; i < table.longColumns().size(); i++) {
      long reference = number();
      if (reference != 0) {
        references.add(reference);
      }
    }
    return references;
  }

  private boolean isFetched() {
    return consumed < verified.length;
  }

  public long number() {
    if (isFetched()) {
      return verified[consumed++] instanceof Long value ? value : 0;
    }
    return statement.readNumber(read++);
  }

  public @Nullable Long numberOrNull() {
    return isFetched() ? (Long) verified[consumed++] : statement.readNumberOrNull(read++);
  }

  public double real() {
    return statement.readReal(read++);
  }

  public @Nullable String textOrNull() {
    return isFetched() ? (String) verified[consumed++] : statement.readText(read++);
  }

  public byte[] bytes() {
    return Objects.requireNonNull(bytesOrNull(), "NULL in a NOT NULL column");
  }

  public byte @Nullable [] bytesOrNull() {
    return isFetched() ? (byte[]) verified[consumed++] : statement.readBytes(read++);
  }

  public int code() {
    return (int) number();
  }

  public boolean flag() {
    return number() != 0;
  }

  public String text() {
    return Objects.requireNonNull(textOrNull(), "NULL in a NOT NULL column");
  }

  public Instant instant() {
    return Instant.ofEpochMilli(number());
  }

  public @Nullable Instant instantOrNull() {
    Long value = numberOrNull();
    return value == null ? null : Instant.ofEpochMilli(value);
  }

  public Duration millis() {
    return Duration.ofMillis(number());
  }

  public @Nullable Duration millisOrNull() {
    Long value = numberOrNull();
    return value == null ? null : Duration.ofMillis(value);
  }

  /// Skips columns; returns this row.
  public Row skip(int columns) {
    int fetched = Math.min(columns, verified.length - consumed);
    consumed += fetched;
    read += columns - fetched;
    return this;
  }
}
