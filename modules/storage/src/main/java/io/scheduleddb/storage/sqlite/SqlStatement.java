package io.scheduleddb.storage.sqlite;

import io.scheduleddb.api.Invariant;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.sqlite.core.Codes;
import org.sqlite.core.CoreStatement;
import org.sqlite.core.DB;
import org.sqlite.core.SafeStmtPtr;

/// A prepared statement whose parameters are bound sequentially. It belongs to the thread that
/// entered its [Session].
///
/// It uses the driver's layer below JDBC, because a JDBC result set fetches the name of every
/// column for each query, which takes longer than reading the values.
public final class SqlStatement {
  private final String text;
  private final Path file;
  private final CoreStatement statement;
  private final DB database;

  /// The address of the native statement. It is valid only while [#checkOpen] passes and the
  /// monitor of `database` is held. The driver's own guard needs a lambda for each call, which
  /// costs more than reading a column unless the C2 compiler removes it.
  private final long address;

  private final @Nullable Object[] values;
  private int bound;

  /// The declared type of each result column; looked up when it is first needed.
  private ColumnType @Nullable [] types;

  private enum ColumnType {
    INTEGER,
    TEXT,
    BLOB,
    EXPRESSION
  }

  SqlStatement(String text, Path file, PreparedStatement statement) throws SQLException {
    this.text = text;
    this.file = file;
    this.statement = (CoreStatement) statement;
    this.database = this.statement.getDatabase();
    this.address = this.statement.pointer.safeRunLong((_, pointer) -> pointer);
    this.values = new Object[statement.getParameterMetaData().getParameterCount()];
  }

  SqlStatement restart() {
    bound = 0;
    return this;
  }

  SqlStatement bind(@Nullable Object value) {
    values[bound++] = value;
    return this;
  }

  /// Binds the values from index `from` up to `to`, as [Row#verifiedRow] returns them.
  public SqlStatement values(@Nullable Object[] row, int from, int to) {
    System.arraycopy(row, from, values, bound, to - from);
    bound += to - from;
    return this;
  }

  public SqlStatement number(long value) {
    return bind(value);
  }

  public SqlStatement text(@Nullable String value) {
    return bind(value);
  }

  public SqlStatement bytes(byte[] value) {
    return bind(value);
  }

  public SqlStatement nothing() {
    return bind(null);
  }

  /// Binds an instant, truncated to milliseconds.
  public SqlStatement instant(@Nullable Instant value) {
    return value == null ? nothing() : number(value.toEpochMilli());
  }

  /// Binds a duration, truncated to milliseconds.
  public SqlStatement millis(@Nullable Duration value) {
    return value == null ? nothing() : number(value.toMillis());
  }

  public SqlStatement flag(boolean value) {
    return number(value ? 1 : 0);
  }

  /// Binds the checksum of the values bound so far, which must be the covered columns of `table`.
  public SqlStatement checksum(CheckedTable table) {
    Invariant.check(bound == table.width(), "a value for each covered column", text);
    Invariant.check(table.longColumns().isEmpty(), "a row that bypasses LongValues", text);
    return number(table.checksum(values));
  }

  /// Runs an update and returns the number of changed rows.
  public int run() {
    try {
      return (int) database.executeUpdate(statement, values);
    } catch (SQLException e) {
      throw failure(e);
    }
  }

  /// Runs this `INSERT OR IGNORE`, and if the row exists, runs `replace` with the same values. A
  /// `REPLACE` alone is slower for new rows, because SQLite first copies each page that the
  /// statement changes to a statement journal.
  public void runOrElse(SqlStatement replace) {
    if (run() == 0) {
      System.arraycopy(values, 0, replace.values, 0, values.length);
      replace.run();
    }
  }

  /// Returns the first row mapped by `reading`, or null if there are no rows.
  public <T> @Nullable T first(Function<Row, ? extends @Nullable T> reading) {
    if (!begin()) {
      return null;
    }
    try {
      return reading.apply(new Row(this));
    } finally {
      end();
    }
  }

  /// Returns all rows, mapped by `reading`.
  public <T> List<T> all(Function<Row, T> reading) {
    List<T> found = new ArrayList<>();
    each(row -> found.add(reading.apply(row)));
    return found;
  }

  /// Passes each row to `reading` until it returns false or no rows remain.
  public void each(Function<Row, Boolean> reading) {
    if (begin()) {
      try {
        Row row = new Row(this);
        while (reading.apply(row) && next()) {
          row.begin();
        }
      } finally {
        end();
      }
    }
  }

  /// Runs a query up to its first row. Returns false if there are no rows, which also ends the
  /// query.
  private boolean begin() {
    try {
      return database.execute(statement, values);
    } catch (SQLException e) {
      throw failure(e);
    }
  }

  private boolean next() {
    int result = ask(DB::step);
    if (result != Codes.SQLITE_ROW && result != Codes.SQLITE_DONE) {
      throw failure(DB.newSQLException(result, text));
    }
    return result == Codes.SQLITE_ROW;
  }

  /// Resets a query that has returned a row, since it would otherwise keep its transaction open.
  private void end() {
    ask(DB::reset);
  }

  private int ask(SafeStmtPtr.SafePtrIntFunction<SQLException> call) {
    try {
      return statement.pointer.safeRunInt(call);
    } catch (SQLException e) {
      throw failure(e);
    }
  }

  long readNumber(int column) {
    try {
      synchronized (database) {
        checkOpen();
        return database.column_long(address, column);
      }
    } catch (SQLException e) {
      throw failure(e);
    }
  }

  /// Reads a column of a table by its declared type, as a `Long`, `String`, `byte[]` or null.
  @Nullable Object readValue(int column) {
    return switch (typeOf(column)) {
      case INTEGER -> readNumberOrNull(column);
      case TEXT -> readText(column);
      case BLOB -> readBytes(column);
      case EXPRESSION -> readStoredValue(column);
    };
  }

  /// Like [#readValue], by the stored type of the value. In a damaged index, that can differ from
  /// the declared type. A floating-point number is returned as text.
  @Nullable Object readStoredValue(int column) {
    return switch (storedType(column)) {
      case Codes.SQLITE_NULL -> null;
      case Codes.SQLITE_INTEGER -> readNumber(column);
      case Codes.SQLITE_BLOB -> readBytes(column);
      default -> readText(column);
    };
  }

  private ColumnType typeOf(int column) {
    if (types == null) {
      types = new ColumnType[ask(DB::column_count)];
    }
    if (types[column] == null) {
      String declared = read((db, row) -> db.column_decltype(row, column));
      try {
        types[column] = declared == null ? ColumnType.EXPRESSION : ColumnType.valueOf(declared);
      } catch (IllegalArgumentException e) {
        throw damaged("its schema has a column of type " + declared);
      }
    }
    return types[column];
  }

  @Nullable Long readNumberOrNull(int column) {
    long value = readNumber(column);
    // NULL reads as zero, so only a zero needs the extra call into SQLite.
    return value == 0 && storedType(column) == Codes.SQLITE_NULL ? null : (Long) value;
  }

  SqliteStorageException damaged(String finding) {
    return SqliteStorageException.damaged(file, finding);
  }

  double readReal(int column) {
    try {
      return statement.pointer.safeRunDouble((db, row) -> db.column_double(row, column));
    } catch (SQLException e) {
      throw failure(e);
    }
  }

  /// Reads the bytes and decodes them here. The driver's `column_text` takes twice as long, because
  /// it creates a direct buffer for each value.
  @Nullable String readText(int column) {
    byte[] utf8 = readBytes(column);
    return utf8 == null ? null : new String(utf8, StandardCharsets.UTF_8);
  }

  byte @Nullable [] readBytes(int column) {
    try {
      synchronized (database) {
        checkOpen();
        return database.column_blob(address, column);
      }
    } catch (SQLException e) {
      throw failure(e);
    }
  }

  private <T> @Nullable T read(SafeStmtPtr.SafePtrFunction<T, SQLException> value) {
    try {
      return statement.pointer.safeRun(value);
    } catch (SQLException e) {
      throw failure(e);
    }
  }

  private int storedType(int column) {
    try {
      synchronized (database) {
        checkOpen();
        return database.column_type(address, column);
      }
    } catch (SQLException e) {
      throw failure(e);
    }
  }

  private void checkOpen() throws SQLException {
    if (statement.pointer.isClosed()) {
      throw new SQLException("the statement is closed");
    }
  }

  private SqliteStorageException failure(SQLException cause) {
    return SqliteStorageException.of(text.lines().findFirst().orElse(text), file, cause);
  }
}
