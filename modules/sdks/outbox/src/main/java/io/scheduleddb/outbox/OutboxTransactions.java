package io.scheduleddb.outbox;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** Runs the outbox's own transactions, without any effect on those of the application. */
final class OutboxTransactions {
  /** Unlike {@link Connection#setTransactionIsolation}, this doesn't outlast the transaction. */
  private static final String READ_COMMITTED = "SET TRANSACTION ISOLATION LEVEL READ COMMITTED";

  /** How long the relay waits for a connection before the pool counts as empty. */
  private static final Duration STARVATION = Duration.ofMillis(50);

  /** Longer than a pool takes to hand out an idle connection. */
  private static final Duration CONTENTION = Duration.ofMillis(2);

  private static final Duration STUCK = Duration.ofSeconds(2);

  private final AtomicBoolean hasWarned = new AtomicBoolean();
  private final DataSource dataSource;

  /** The connection that a caller has lent for the work on its thread. */
  private final ScopedValue<Connection> lent = ScopedValue.newInstance();

  /** Since when each of the outbox's threads has been waiting for a connection. */
  private final Map<Thread, Long> waitingSinceNanos = new ConcurrentHashMap<>();

  @FunctionalInterface
  interface Work<T> {
    T run(Connection connection) throws SQLException;
  }

  /** A thread that runs no code of the application, and so has none of its transactions. */
  static final class OwnThread extends Thread {
    OwnThread(Runnable task) {
      super(task, "scheduled-db-outbox");
      setDaemon(true);
    }
  }

  OutboxTransactions(DataSource dataSource) {
    this.dataSource = dataSource;
  }

  /** Makes all transactions of this thread use a connection while {@code action} runs. */
  <T extends @Nullable Object> T using(Connection connection, Supplier<T> action) {
    return ScopedValue.where(lent, connection).call(action::get);
  }

  boolean hasLentConnection() {
    return lent.isBound();
  }

  /** Returns whether the pool keeps a thread of the outbox waiting. */
  boolean isStarved() {
    return hasWaited(STARVATION);
  }

  /** Returns whether a caller's own connection would send its rows sooner than the pool's. */
  boolean isContended() {
    return hasWaited(CONTENTION);
  }

  private boolean hasWaited(Duration time) {
    long now = System.nanoTime();
    return waitingSinceNanos.values().stream().anyMatch(since -> now - since > time.toNanos());
  }

  /** Warns once if a wait for a connection exceeds {@link #STUCK}, which suggests a deadlock. */
  void warnIfStuck() {
    if (hasWaited(STUCK) && !hasWarned.getAndSet(true)) {
      OutboxRelay.LOG.log(
          System.Logger.Level.WARNING,
          "The thread %s waits for a job that the outbox can't send, because the connection pool is empty; wait on the thread that holds the connection, after its commit, or enlarge the pool"
              .formatted(Thread.currentThread().getName()));
    }
  }

  /** Starts a transaction whose wait for the pool doesn't block the caller. */
  <T> Future<T> start(Work<T> work) {
    FutureTask<T> task = new FutureTask<>(() -> run(work));
    if (hasLentConnection()) {
      task.run();
    } else {
      new OwnThread(task).start();
    }
    return task;
  }

  <T> T run(Work<T> work) throws SQLException {
    if (lent.isBound()) {
      Connection own = lent.get();
      return inTransaction(own, own.getMetaData().getDatabaseProductName(), work);
    }
    try (Connection connection = connect()) {

      String product = connection.getMetaData().getDatabaseProductName();
      if (connection.getAutoCommit() || Thread.currentThread() instanceof OwnThread) {
        return inTransaction(connection, product, work);
      }
    }
    // A transaction-aware data source may have returned the connection of the caller's transaction.
    return onOwnThread(work);
  }

  private Connection connect() throws SQLException {
    waitingSinceNanos.put(Thread.currentThread(), System.nanoTime());
    try {
      Connection connection = dataSource.getConnection();
      try {
        // This makes a lazy proxy fetch the real connection.
        connection.getMetaData();
        return connection;
      } catch (SQLException | RuntimeException e) {
        connection.close();
        throw e;
      }
    } finally {
      waitingSinceNanos.remove(Thread.currentThread());
    }
  }

  private <T> T onOwnThread(Work<T> work) throws SQLException {
    Future<T> task = start(work);
    try {
      return task.get();
    } catch (ExecutionException e) {
      if (e.getCause() instanceof SQLException cause) {
        throw cause;
      }
      throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e);
    } catch (InterruptedException e) {
      task.cancel(true);
      Thread.currentThread().interrupt();
      throw new SQLException("interrupted while waiting for the outbox table", e);
    }
  }

  private static <T> T inTransaction(Connection connection, String product, Work<T> work)
      throws SQLException {
    boolean autoCommit = connection.getAutoCommit();
    if (autoCommit) {
      connection.setAutoCommit(false);
    } else {
      // The pool's own statements, such as a test query, may have begun a transaction.
      connection.commit();
    }
    try {
      begin(connection, product);
      T result = work.run(connection);
      connection.commit();
      return result;
    } finally {
      restore(connection, autoCommit);
    }
  }

  /**
   * Begins a transaction at the level READ COMMITTED. At stricter levels, its locks would block or
   * abort the application's inserts.
   */
  private static void begin(Connection connection, String product) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      if (product.equals("PostgreSQL")) {
        statement.execute(READ_COMMITTED);
      } else if (product.equals("MySQL") || product.equals("MariaDB")) {
        statement.execute(READ_COMMITTED);
        // The level applies to the next transaction, which must be this one even if the work fails.
        statement.execute("START TRANSACTION");
      }
    }
  }

  private static void restore(Connection connection, boolean autoCommit) {
    try {
      connection.rollback();
      connection.setAutoCommit(autoCommit);
    } catch (SQLException broken) {
      // The connection is unusable, and the failure of the work is the more informative one.
    }
  }
}
