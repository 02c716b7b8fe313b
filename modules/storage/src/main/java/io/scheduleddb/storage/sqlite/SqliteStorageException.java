package io.scheduleddb.storage.sqlite;

import io.scheduleddb.api.store.StorageException;
import java.nio.file.Path;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;
import org.sqlite.SQLiteErrorCode;
import org.sqlite.SQLiteException;

/// A disk failure or an invalid database file. The transaction stored nothing, but the node can't
/// continue: the process exits, and replaying the log repairs the store after a restart.
public final class SqliteStorageException extends StorageException {
  private static final long serialVersionUID = 1L;

  /// SQLite's extended result code, or 0 if the failure didn't come from SQLite.
  private final int code;

  private SqliteStorageException(int code, String message, @Nullable Throwable cause) {
    super(message, cause);
    this.code = code;
  }

  /// @param operation the failed operation: the start of the SQL statement, or a verb
  private SqliteStorageException(
      int code, String operation, Path file, String why, @Nullable Throwable cause) {
    this(code, file + ": " + operation + ": " + why, cause);
  }

  public static SqliteStorageException of(String operation, Path file, SQLException cause) {
    int code = cause instanceof SQLiteException e ? e.getResultCode().code : cause.getErrorCode();
    return new SqliteStorageException(
        code, operation, file, String.valueOf(cause.getMessage()), cause);
  }

  public static SqliteStorageException of(String operation, Path file, Exception cause) {
    return new SqliteStorageException(0, operation, file, cause.toString(), cause);
  }

  public static SqliteStorageException refused(String operation, Path file, String why) {
    return new SqliteStorageException(0, operation, file, why, null);
  }

  /// @param verdict completes a sentence whose subject is the file, such as "isn't a backup"
  public static SqliteStorageException unsuitable(Path file, String verdict) {
    return new SqliteStorageException(0, file + " " + verdict, null);
  }

  /// Reports corruption that was found by a check rather than by SQLite.
  static SqliteStorageException damaged(Path file, String finding) {
    return new SqliteStorageException(
        SQLiteErrorCode.SQLITE_CORRUPT.code, file + " is damaged: " + finding, null);
  }

  /// Returns whether the disk is full.
  public boolean isFull() {
    return primary() == SQLiteErrorCode.SQLITE_FULL.code;
  }

  /// Returns whether the file is damaged or is not a database.
  @Override
  public boolean isCorrupt() {
    return primary() == SQLiteErrorCode.SQLITE_CORRUPT.code
        || primary() == SQLiteErrorCode.SQLITE_NOTADB.code;
  }

  /// Returns whether the disk or the file is at fault, rather than the statement.
  boolean isMediaFailure() {
    return isFull()
        || isCorrupt()
        || primary() == SQLiteErrorCode.SQLITE_IOERR.code
        || primary() == SQLiteErrorCode.SQLITE_READONLY.code
        || primary() == SQLiteErrorCode.SQLITE_CANTOPEN.code;
  }

  private int primary() {
    return code & 0xff;
  }
}
