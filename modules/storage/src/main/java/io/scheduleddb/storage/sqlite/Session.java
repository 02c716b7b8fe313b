package io.scheduleddb.storage.sqlite;

import io.scheduleddb.api.Invariant;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.sqlite.SQLiteConfig;
import org.sqlite.SQLiteConnection;
import org.sqlite.SQLiteOpenMode;

/// One connection with its prepared statements, for one thread at a time: the one that entered. A
/// transaction begins with the first statement after [#enter] and ends with [#commit] or
/// [#rollback].
public final class Session implements AutoCloseable {
  private static final int BUSY_TIMEOUT_MS = 10_000;

  /// How long the write-ahead log is and how much of it was moved, in pages; moves nothing.
  private static final String LOG = "PRAGMA wal_checkpoint(NOOP)";

  private static final String MOVE_LOG = "PRAGMA wal_checkpoint(PASSIVE)";

  /// Each round moves what was committed during the one before: a few make the rest short.
  private static final int ROUNDS = 8;

  private final Path file;
  private final Connection connection;
  private final String begin;
  private boolean transactional;
  private boolean inTransaction;
  private final Map<String, SqlStatement> statements = new HashMap<>();
  private final AtomicReference<@Nullable Thread> owner = new AtomicReference<>();

  private Session(Path file, Connection connection, String begin) {
    this.file = file;
    this.connection = connection;
    this.begin = begin;
  }

  /// Opens `file` to write, and makes it when it isn't there. Reads and writes nothing yet.
  ///
  /// Its transactions take the write lock when they begin. A reader that meets the log's index in
  /// the middle of a commit takes that lock for a moment, to look again: at its beginning a
  /// transaction waits for it, but one that has begun to read would fail.
  public static Session writer(Path file) {
    return open(file, "BEGIN IMMEDIATE");
  }

  /// Opens `file` to read.
  public static Session reader(Path file) {
    return open(file, "BEGIN");
  }

  private static Session open(Path file, String begin) {
    SQLiteConfig config = new SQLiteConfig();
    config.setBusyTimeout(BUSY_TIMEOUT_MS);
    // One thread at a time uses a session: SQLite needn't lock for each call.
    config.setOpenMode(SQLiteOpenMode.NOMUTEX);
    config.resetOpenMode(SQLiteOpenMode.FULLMUTEX);
    // Asked for after every insert otherwise.
    config.setGetGeneratedKeys(false);
    try {
      Connection connection = config.createConnection("jdbc:sqlite:" + file);
      leaveTransactionsAlone(connection);
      return new Session(file, connection, begin);
    } catch (SQLException e) {
      throw SqliteStorageException.of("open", file, e);
    }
  }

  /// Has the driver take each statement for part of a transaction that somebody else ends. Else it
  /// tries, after each that gives no row, to begin and commit an empty one, to be sure that none is
  /// left open: that costs about as much as the statement.
  private static void leaveTransactionsAlone(Connection connection) throws SQLException {
    connection.unwrap(SQLiteConnection.class).getConnectionConfig().setAutoCommit(false);
  }

  /// From here on statements run in transactions; pragmas that can't must come before.
  public void useTransactions() {
    transactional = true;
  }

  /// From here on a statement that changes something fails.
  public void forbidChanges() {
    outsideTransactions(() -> run("PRAGMA query_only = ON"));
  }

  public void enter() {
    Thread other = owner.compareAndExchange(null, Thread.currentThread());
    Invariant.check(other == null, "second thread in a session", String.valueOf(other));
  }

  public void leave() {
    owner.set(null);
  }

  /// What `work` gives, entered for it. A transaction that it begins stays open.
  public <T extends @Nullable Object> T use(Function<Session, T> work) {
    enter();
    try {
      return work.apply(this);
    } finally {
      leave();
    }
  }

  /// The statement, with nothing bound yet. It stays prepared as long as the session lives, so
  /// `text` must be one of a few constants.
  public SqlStatement sql(String text) {
    Invariant.check(owner.get() == Thread.currentThread(), "session not entered", text);
    begin();
    return prepared(text);
  }

  private SqlStatement prepared(String text) {
    SqlStatement statement = statements.get(text);
    if (statement == null) {
      statement = prepare(text);
      statements.put(text, statement);
    }
    return statement.restart();
  }

  private SqlStatement prepare(String text) {
    try {
      return new SqlStatement(text, file, connection.prepareStatement(text));
    } catch (SQLException e) {
      throw SqliteStorageException.of(text, file, e);
    }
  }

  /// Runs a script: statements without results.
  public void run(String script) {
    begin();
    attempt(
        script,
        () -> {
          try (Statement statement = connection.createStatement()) {
            statement.executeUpdate(script);
          }
        });
  }

  /// The first column of the first row that `query` gives; not for hot paths.
  public String ask(String query) {
    begin();
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(query)) {
      return rows.next() ? rows.getString(1) : "";
    } catch (SQLException e) {
      throw SqliteStorageException.of(query, file, e);
    }
  }

  /// The driver's own transactions aren't used: it begins the next one in the moment that one ends,
  /// and so would hold the write lock for ever.
  private void begin() {
    if (transactional && !inTransaction) {
      prepared(begin).run();
      inTransaction = true;
    }
  }

  public void commit() {
    end("COMMIT");
  }

  public void rollback() {
    end("ROLLBACK");
  }

  private void end(String how) {
    if (inTransaction) {
      prepared(how).run();
      inTransaction = false;
    }
  }

  /// Moves what other sessions committed from the write-ahead log into the database, as far as
  /// readers allow. Stops neither readers nor the writer.
  public void moveLog() {
    outsideTransactions(() -> ask(MOVE_LOG));
  }

  /// How long the write-ahead log is, and how much of it isn't moved yet, in pages.
  record Log(long written, long left) {
    private static final Log NONE = new Log(0, 0);

    private static Log read(Row row) {
      row.skip(1);
      long written = row.number();
      return new Log(written, written - row.number());
    }
  }

  /// How long the log is now. Between transactions.
  Log log() {
    Invariant.check(!inTransaction, "the log's length in a transaction", file);
    return alone(_ -> readLog());
  }

  private Log readLog() {
    Log log = sql(LOG).first(Log::read);
    return log == null ? Log.NONE : log;
  }

  /// Moves the log, and what is committed meanwhile, until less than `pages` are left; not for
  /// ever, if others commit faster.
  public void moveGrownLog(int pages) {
    outsideTransactions(() -> {
      for (int round = 0; round < ROUNDS && readLog().left() >= pages; round++) {
        ask(MOVE_LOG);
      }
    });
  }

  /// Moves the whole write-ahead log into the database, synced, and empties it.
  public void emptyLog() {
    outsideTransactions(() -> {
      boolean busy = !ask("PRAGMA wal_checkpoint(TRUNCATE)").equals("0");
      if (busy) {
        throw SqliteStorageException.refused("empty the log of", file, "somebody reads");
      }
    });
  }

  /// Like [#emptyLog], but gives up immediately if another session is reading or checkpointing.
  public void tryEmptyLog() {
    outsideTransactions(() -> {
      ask("PRAGMA busy_timeout = 0");
      ask("PRAGMA wal_checkpoint(TRUNCATE)");
      ask("PRAGMA busy_timeout = " + BUSY_TIMEOUT_MS);
    });
  }

  /// Checkpoints the write-ahead log as far as readers allow, and returns whether that was all of
  /// it. The caller keeps other sessions from committing meanwhile.
  public boolean moveWholeLog() {
    Invariant.check(!inTransaction, "checkpoint in a transaction", file);
    // A checkpoint that another one kept from starting reports a length of -1.
    Log log = alone(_ -> sql(MOVE_LOG).first(Log::read));
    return log != null && log.written() >= 0 && log.left() == 0;
  }

  /// Writes the current content, without free pages, to a new file that can later shrink in place.
  public Path vacuumInto(Path copy) {
    outsideTransactions(() -> {
      // On a database without auto-vacuum, this writes nothing and applies to the copy only.
      if (ask("PRAGMA auto_vacuum").equals("0")) {
        run("PRAGMA auto_vacuum = INCREMENTAL");
      }
      run("VACUUM INTO '" + copy.toString().replace("'", "''") + "'");
    });
    return copy;
  }

  /// Returns the bytes of the whole database. Only for small ones.
  public byte[] serialize() {
    try {
      return connection.unwrap(SQLiteConnection.class).serialize("main");
    } catch (SQLException e) {
      throw SqliteStorageException.of("serialize", file, e);
    }
  }

  /// Returns an exception that reports corruption of this database.
  public SqliteStorageException damaged(String finding) {
    return SqliteStorageException.damaged(file, finding);
  }

  /// Passes on the values of each row, as SQLite has them, except for the row's checksum. The query
  /// is prepared for this call only.
  public void forEachRow(String query, Consumer<@Nullable Object[]> row) {
    begin();
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(query)) {
      List<Integer> columns = new ArrayList<>();
      for (int column = 1; column <= rows.getMetaData().getColumnCount(); column++) {
        if (!rows.getMetaData().getColumnName(column).equals("checksum")) {
          columns.add(column);
        }
      }
      while (rows.next()) {
        @Nullable Object[] values = new Object[columns.size()];
        for (int i = 0; i < values.length; i++) {
          values[i] = rows.getObject(columns.get(i));
        }
        row.accept(values);
      }
    } catch (SQLException e) {
      throw SqliteStorageException.of(query, file, e);
    }
  }

  /// For what SQLite doesn't do inside of one.
  private void outsideTransactions(Runnable action) {
    Invariant.check(!inTransaction, "checkpoint in a transaction", file);
    var _ =
        alone(_ -> {
          action.run();
          return true;
        });
  }

  /// What `query` gives, which runs one statement: SQLite makes that a transaction of its own, and
  /// the two statements that would begin and end another cost more than most queries do.
  <T extends @Nullable Object> T alone(Function<Session, T> query) {
    transactional = false;
    try {
      return query.apply(this);
    } finally {
      transactional = true;
    }
  }

  private void attempt(String operation, SqlAction action) {
    try {
      action.run();
    } catch (SQLException e) {
      throw SqliteStorageException.of(operation, file, e);
    }
  }

  @Override
  public void close() {
    attempt("close", connection::close);
  }

  private interface SqlAction {
    void run() throws SQLException;
  }
}
