package io.scheduleddb.storage.sqlite;

import io.scheduleddb.api.Invariant;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.sqlite.SQLiteConfig;
import org.sqlite.SQLiteConnection;
import org.sqlite.SQLiteOpenMode;

/// A connection and its prepared statements, used by one thread at a time. A thread enters the
/// session by calling [#enter], and owns it until it calls [#leave]. A transaction begins with the
/// first statement after [#enter] and ends with [#commit] or [#rollback].
public final class Session implements AutoCloseable {
  private static final int BUSY_TIMEOUT_MS = 10_000;

  /// Reports how many pages the write-ahead log has and how many of them are checkpointed. It
  /// doesn't run a checkpoint.
  private static final String LOG = "PRAGMA wal_checkpoint(NOOP)";

  private static final String CHECKPOINT = "PRAGMA wal_checkpoint(PASSIVE)";

  /// The maximum number of rounds in [#checkpointUntilBelow]. Each round checkpoints the commits
  /// made during the previous one, so little is left after a few rounds.
  private static final int ROUNDS = 8;

  private final Path file;
  private final Connection connection;
  private final String begin;
  private boolean transactional;
  private boolean inTransaction;
  private boolean changedSettings;
  private @Nullable SettingsCache settings;
  private long statementCount;
  private final Map<String, SqlStatement> statements = new HashMap<>();
  private final AtomicReference<@Nullable Thread> owner = new AtomicReference<>();

  private final WriteBuffers writeBuffers = new WriteBuffers();
  private final LongValues longValues = new LongValues(this);

  private Session(Path file, Connection connection, String begin) {
    this.file = file;
    this.connection = connection;
    this.begin = begin;
  }

  /// Opens `file` for writing, creating it if necessary. Doesn't read or write anything yet.
  ///
  /// Transactions take the write lock when they begin (`BEGIN IMMEDIATE`), even though there is
  /// only one writer. The reason is that a reader can also hold that lock briefly: it takes the
  /// lock to reread the WAL index if it saw the index in the middle of a commit. If the lock is
  /// busy at the start of a transaction, SQLite waits for it. If the transaction has already read
  /// something, SQLite fails immediately instead.
  public static Session writer(Path file) {
    return open(file, "BEGIN IMMEDIATE");
  }

  /// Opens `file` for reading.
  public static Session reader(Path file) {
    return open(file, "BEGIN");
  }

  private static Session open(Path file, String begin) {
    SQLiteConfig config = new SQLiteConfig();
    config.setBusyTimeout(BUSY_TIMEOUT_MS);
    // A session is used by one thread at a time, so SQLite needs no mutex.
    config.setOpenMode(SQLiteOpenMode.NOMUTEX);
    config.resetOpenMode(SQLiteOpenMode.FULLMUTEX);
    // Otherwise the driver runs a query for generated keys after every insert.
    config.setGetGeneratedKeys(false);
    try {
      NativeSqlite.load();
      Connection connection = config.createConnection("jdbc:sqlite:" + file);
      leaveTransactionsAlone(connection);
      return new Session(file, connection, begin);
    } catch (SQLException e) {
      throw SqliteStorageException.of("open", file, e);
    }
  }

  /// Makes the driver assume that each statement is part of a transaction that the caller ends.
  /// Otherwise it begins and commits an empty transaction after each statement that returns no row,
  /// which costs about as much as the statement.
  private static void leaveTransactionsAlone(Connection connection) throws SQLException {
    connection.unwrap(SQLiteConnection.class).getConnectionConfig().setAutoCommit(false);
  }

  /// Runs all later statements in transactions. Pragmas that can't run in a transaction must come
  /// first.
  public void useTransactions() {
    transactional = true;
  }

  /// Makes the session read-only.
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

  /// Enters the session, runs `work` and leaves. A transaction that `work` begins stays open.
  public <T extends @Nullable Object> T use(Function<Session, T> work) {
    enter();
    try {
      return work.apply(this);
    } finally {
      leave();
    }
  }

  /// Returns the prepared statement with no parameters bound. It is cached for the life of the
  /// session, so `text` must come from a small set of constants.
  public SqlStatement sql(String text) {
    Invariant.check(owner.get() == Thread.currentThread(), "session not entered", text);
    begin();
    writeBuffers.flushFor(text);
    return prepared(text);
  }

  public WriteBuffers writeBuffers() {
    return writeBuffers;
  }

  public LongValues longValues() {
    return longValues;
  }

  /// Returns how many cached statements have run.
  public long statementCount() {
    return statementCount;
  }

  /// Returns the text of each cached statement, so that tests can check its query plan.
  List<String> preparedTexts() {
    return List.copyOf(statements.keySet());
  }

  private SqlStatement prepared(String text) {
    statementCount++;
    SqlStatement statement = statements.get(text);
    if (statement == null) {
      statement = prepare(text);
      statements.put(text, statement);
    }
    return statement.restart();
  }

  /// SQLite compiles a statement again whenever the value of a `LIMIT` changes, or that of a
  /// parameter that could select a partial index. That takes ten times as long as a lookup. A unary
  /// plus hides the value from the query planner.
  private SqlStatement prepare(String text) {
    String opaque = text.replaceAll("([=<>] |LIMIT )\\?", "$1+?");
    try {
      return new SqlStatement(text, file, connection.prepareStatement(opaque));
    } catch (SQLException e) {
      throw SqliteStorageException.of(text, file, e);
    }
  }

  /// Runs one or more statements that return no rows.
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

  /// Returns the first column of the first row, or an empty string if there is no row. Not for hot
  /// paths.
  public String ask(String query) {
    begin();
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(query)) {
      return rows.next() ? rows.getString(1) : "";
    } catch (SQLException e) {
      throw SqliteStorageException.of(query, file, e);
    }
  }

  /// Begins a transaction if necessary. The driver's own transactions aren't used, because the
  /// driver begins a new transaction as soon as the previous one ends, so it would never release
  /// the write lock.
  private void begin() {
    if (transactional && !inTransaction) {
      prepared(begin).run();
      inTransaction = true;
    }
  }

  public void commit() {
    writeBuffers.flushAll();
    end("COMMIT");
  }

  public void rollback() {
    end("ROLLBACK");
  }

  private void end(String how) {
    if (inTransaction) {
      prepared(how).run();
      inTransaction = false;
      changedSettings = false;
    }
  }

  /// Records a change of a setting: an API key, a secret, a namespace, the pause of deliveries, or
  /// a queue's settings or hold. Both the readers and the writer cache those.
  public void noteSettingsChange() {
    changedSettings = true;
  }

  /// Returns a setting, or null if there is none. The writer uses the cache unless its transaction
  /// has changed a setting. A reader always runs `query`, because its transaction may see an older
  /// state.
  public <T> @Nullable T setting(
      Class<T> type, String name, BiFunction<Session, String, @Nullable T> query) {
    return settings == null || changedSettings
        ? query.apply(this, name)
        : settings.get(type, name, () -> query.apply(this, name));
  }

  /// Lets the writer use the cache of committed settings.
  public void cacheSettingsIn(SettingsCache cache) {
    settings = cache;
  }

  /// Returns whether the open transaction has called [#noteSettingsChange].
  public boolean hasChangedSettings() {
    return changedSettings;
  }

  /// Checkpoints the write-ahead log as far as readers allow. Blocks neither readers nor the
  /// writer.
  public void checkpoint() {
    outsideTransactions(() -> ask(CHECKPOINT));
  }

  /// The size of the write-ahead log, and the part that is not yet checkpointed, in pages.
  record Log(long written, long left) {
    private static final Log NONE = new Log(0, 0);

    private static Log read(Row row) {
      row.skip(1);
      long written = row.number();
      return new Log(written, written - row.number());
    }
  }

  /// Returns the current size of the write-ahead log. Must be called between transactions.
  Log log() {
    Invariant.check(!inTransaction, "the log's length in a transaction", file);
    return alone(_ -> readLog());
  }

  private Log readLog() {
    Log log = sql(LOG).first(Log::read);
    return log == null ? Log.NONE : log;
  }

  /// Checkpoints repeatedly until fewer than `pages` pages are left to checkpoint. Gives up after a
  /// few rounds if commits add pages faster than they are checkpointed.
  public void checkpointUntilBelow(int pages) {
    outsideTransactions(() -> {
      for (int round = 0; round < ROUNDS && readLog().left() >= pages; round++) {
        ask(CHECKPOINT);
      }
    });
  }

  /// Checkpoints the whole write-ahead log, syncs the database and truncates the log.
  public void emptyLog() {
    outsideTransactions(() -> {
      boolean busy = !ask("PRAGMA wal_checkpoint(TRUNCATE)").equals("0");
      if (busy) {
        throw SqliteStorageException.refused(
            "empty the log of", file, "another session is reading");
      }
    });
  }

  /// Like [#emptyLog], but gives up if another session is checkpointing, or reads for longer than
  /// `timeout`.
  public void tryEmptyLog(Duration timeout) {
    outsideTransactions(() -> {
      ask("PRAGMA busy_timeout = " + timeout.toMillis());
      ask("PRAGMA wal_checkpoint(TRUNCATE)");
      ask("PRAGMA busy_timeout = " + BUSY_TIMEOUT_MS);
    });
  }

  /// Checkpoints the write-ahead log as far as readers allow, and returns whether the whole log is
  /// now checkpointed. The caller must block commits by other sessions.
  public boolean tryCheckpointAll() {
    Invariant.check(!inTransaction, "checkpoint in a transaction", file);
    // A checkpoint that is blocked by another checkpoint reports a length of -1.
    Log log = alone(_ -> sql(CHECKPOINT).first(Log::read));
    return log != null && log.written() >= 0 && log.left() == 0;
  }

  /// Writes the current content, without free pages, to a new file that can later shrink in place.
  public Path vacuumInto(Path copy) {
    outsideTransactions(() -> {
      // If the database doesn't use auto-vacuum, this pragma leaves it unchanged and affects only
      // the copy.
      if (ask("PRAGMA auto_vacuum").equals("0")) {
        run("PRAGMA auto_vacuum = INCREMENTAL");
      }
      run("VACUUM INTO '" + copy.toString().replace("'", "''") + "'");
    });
    return copy;
  }

  /// Returns the bytes of the whole database. Use this only for small databases.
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

  /// Passes the raw values of each row, except its checksum, to `row`. The query is prepared for
  /// this call only.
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

  /// Runs an action that SQLite doesn't allow inside a transaction.
  private void outsideTransactions(Runnable action) {
    Invariant.check(!inTransaction, "checkpoint in a transaction", file);
    var _ =
        alone(_ -> {
          action.run();
          return true;
        });
  }

  /// Runs `query`, a single statement, in SQLite's implicit transaction. An explicit BEGIN and
  /// COMMIT would cost more than most queries.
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
