package io.scheduleddb.storage.sqlite;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/// Describes a table whose rows have a `checksum` column, including which columns the checksum
/// covers.
///
/// The low 32 bits of the checksum are the CRC32C of `columns` and are verified whenever a row is
/// read. The high 32 bits are the CRC32C of `searchColumns`, which hot queries don't fetch; they
/// are verified by a full scan and by the queries that do fetch them. The encoding is a storage
/// format and must never change. A NULL value doesn't affect the checksum, so a nullable column can
/// be appended to either list without rewriting the stored rows.
///
/// @param key the columns of the primary key, separated by commas
/// @param required whether every row must have a checksum; false if rows from before checksums were
///   introduced may lack one
/// @param longColumns the covered columns whose long values are in [LongValues]. The checksum
///   covers the values, wherever they are
public record CheckedTable(
    String name,
    String key,
    List<String> columns,
    List<String> searchColumns,
    boolean required,
    List<LongColumn> longColumns) {
  private static final int NUMBER = 1;
  private static final int BYTES = 2;

  public CheckedTable {
    columns = List.copyOf(columns);
    searchColumns = List.copyOf(searchColumns);
    longColumns = List.copyOf(longColumns);
  }

  /// Describes a table; `columns` are separated by commas.
  public static CheckedTable of(String name, String key, String columns) {
    return new CheckedTable(name, key, names(columns), List.of(), true, List.of());
  }

  /// Adds columns that the high half of the checksum covers.
  public CheckedTable searchedBy(String names) {
    return new CheckedTable(name, key, columns, names(names), required, longColumns);
  }

  /// Returns this table for the rows whose search columns are all NULL.
  public CheckedTable withoutSearchColumns() {
    return new CheckedTable(name, key, columns, List.of(), required, List.of())
        .withLong(longColumns);
  }

  /// Declares a covered text column to be a [LongColumn].
  public CheckedTable longText(String column, int maxInlineBytes) {
    return withLong(List.of(new LongColumn(column, 0, true, maxInlineBytes)));
  }

  /// Declares a covered binary column to be a [LongColumn].
  public CheckedTable longBlob(String column, int maxInlineBytes) {
    return withLong(List.of(new LongColumn(column, 0, false, maxInlineBytes)));
  }

  /// Adds those of the long columns that this table has, at their positions in it.
  private CheckedTable withLong(List<LongColumn> added) {
    Stream<LongColumn> placed =
        added.stream()
            .map(it ->
                new LongColumn(
                    it.name(), covered().indexOf(it.name()), it.isText(), it.maxInlineBytes()))
            .filter(it -> it.position() >= 0);
    return new CheckedTable(
        name,
        key,
        columns,
        searchColumns,
        required,
        Stream.concat(longColumns.stream(), placed).toList());
  }

  /// Leaves existing rows without a checksum when the store is migrated.
  public CheckedTable withoutBackfill() {
    return new CheckedTable(name, key, columns, searchColumns, false, longColumns);
  }

  /// Returns this table as an earlier schema has it, without the columns that were appended since.
  /// Returns nothing if that schema lacks the table or its checksums.
  public Optional<CheckedTable> asStoredIn(Session session) {
    List<String> stored =
        session.sql("SELECT name FROM pragma_table_info(?)").text(name).all(Row::text);
    if (!stored.contains("checksum")) {
      return Optional.empty();
    }
    return Optional.of(
        new CheckedTable(
                name,
                key,
                columns.stream().filter(stored::contains).toList(),
                searchColumns.stream().filter(stored::contains).toList(),
                required,
                List.of())
            .withLong(Schema.hasLongValues(session) ? longColumns : List.of()));
  }

  static List<String> names(String list) {
    return List.of(list.split(",\\s*"));
  }

  /// Returns the select list that [Row#verify] expects.
  public String selectList() {
    return qualified(columns);
  }

  private String qualified(List<String> names) {
    return names.stream()
        .map(this::value)
        .collect(Collectors.joining(", ", "", ", " + name + ".checksum"));
  }

  /// Returns an expression for the value of a column.
  public String value(String column) {
    String qualified = name + "." + column;
    return longColumns.stream()
        .filter(it -> it.name().equals(column))
        .map(it -> it.isText() ? LongColumn.text(qualified) : LongColumn.blob(qualified))
        .findFirst()
        .orElse(qualified);
  }

  /// Returns the select list that [LongValues#release(CheckedTable, SqlStatement)] expects.
  ///
  /// @param number an expression for the first column
  public String references(String number) {
    return longColumns.stream()
        .map(it -> LongColumn.reference(it.name()))
        .collect(Collectors.joining(", ", number + ", ", ""));
  }

  /// Returns whether a row with these values may be stored with a reference.
  public boolean hasLongValue(@Nullable Object[] values) {
    for (int i = 0; i < longColumns.size(); i++) {
      if (longColumns.get(i).longValueIn(values) != null) {
        return true;
      }
    }
    return false;
  }

  /// Returns the select list that [Row#verifiedRow] expects.
  public String wholeSelectList() {
    return qualified(covered());
  }

  /// Returns this table under another name.
  public CheckedTable renamed(String other) {
    return new CheckedTable(other, key, columns, searchColumns, required, longColumns);
  }

  /// Returns a query for [#selectList], to be followed by a condition.
  public String select() {
    return "SELECT " + selectList() + " FROM " + name + " ";
  }

  /// Returns `INTO table (...) VALUES (...)` for the covered columns and the checksum.
  public String into() {
    return "INTO %s (%s, checksum) VALUES (?%s)"
        .formatted(name, String.join(", ", covered()), ", ?".repeat(covered().size()));
  }

  public List<String> covered() {
    return Stream.concat(columns.stream(), searchColumns.stream()).toList();
  }

  public int width() {
    return columns.size() + searchColumns.size();
  }

  /// Returns the checksum of a row.
  ///
  /// @param values the values of `columns` followed by those of `searchColumns`. Each is a `Long`,
  ///   `String`, `byte[]` or null
  public long checksum(@Nullable Object[] values) {
    return compact(
        (long) crc(values, columns.size(), width()) << Integer.SIZE
            | Integer.toUnsignedLong(crc(values, 0, columns.size())));
  }

  /// Returns a checksum without a high half as a signed number, which SQLite stores in four bytes.
  /// Stores contain both forms.
  private static long compact(long checksum) {
    return checksum >>> Integer.SIZE == 0 ? (int) checksum : checksum;
  }

  /// Returns whether the values of `columns` match a stored checksum.
  boolean matches(@Nullable Object[] values, @Nullable Long stored) {
    return stored == null ? !required : stored.intValue() == crc(values, 0, columns.size());
  }

  /// Returns whether a stored checksum is valid for a row with this [#checksum].
  boolean accepts(long computed, @Nullable Long stored) {
    return stored == null ? !required : compact(stored) == computed;
  }

  private static int crc(@Nullable Object[] values, int from, int to) {
    if (from == to) {
      return 0;
    }
    CRC32C crc = new CRC32C();
    ByteBuffer headers = ByteBuffer.allocate((to - from) * (2 + Long.BYTES));
    for (int i = from; i < to; i++) {
      Object value = values[i];
      if (value instanceof Long number) {
        headers.put((byte) (i - from)).put((byte) NUMBER).putLong(number);
      } else if (value != null) {
        byte[] bytes =
            value instanceof String text ? text.getBytes(StandardCharsets.UTF_8) : (byte[]) value;
        headers.put((byte) (i - from)).put((byte) BYTES).putLong(bytes.length);
        crc.update(bytes);
      }
    }
    crc.update(headers.array(), 0, headers.position());
    return (int) crc.getValue();
  }
}
