package io.scheduleddb.outbox;

import io.scheduleddb.client.JobHandle;
import io.scheduleddb.client.JsonObject;
import io.scheduleddb.client.NewJob;
import io.scheduleddb.client.ScheduledDbClient;
import io.scheduleddb.client.Task;
import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Creates, replaces and cancels jobs in the caller's JDBC transaction. Each operation is a row in a
 * table of the application's database, and is sent to the cluster after the commit.
 *
 * <pre>{@code
 * Outbox outbox = Outbox.builder(client, dataSource).build().start();
 *
 * connection.setAutoCommit(false);
 * insertOrder(connection);
 * outbox.create(connection, NewJob.in(Duration.ofDays(1)).queue("mail").handler("remind"));
 * connection.commit();
 * }</pre>
 *
 * <p>A rollback leaves no job, and a commit produces one, even if the process dies or the cluster
 * is down. Any number of instances can share a table, if their clients use the same namespace. This
 * class is thread-safe.
 */
public final class Outbox implements AutoCloseable {
  private static final long FLUSH_POLL_MS = 20;

  private final ScheduledDbClient client;
  private final OutboxTable table;
  private final OutboxTransactions transactions;
  private final Confirmations confirmations;
  private final InstantSource clock;
  private final OutboxParts parts;
  private final OutboxThread thread;
  private final Duration flushTimeout;
  private volatile boolean hasWrittenHiddenRows;

  private Outbox(Builder builder) {
    client = builder.client;
    table = new OutboxTable(builder.table);
    transactions = new OutboxTransactions(builder.dataSource);
    confirmations = new Confirmations(client);
    clock = builder.clock;
    parts =
        new OutboxParts(
            client, table, transactions, confirmations, new Deliveries(), new SendBackoff(), clock);
    thread =
        new OutboxThread(
            onProgress -> OutboxRelay.sendUnlocked(parts, OutboxRelay.Scope.BACKGROUND, onProgress),
            builder.pollInterval);
    flushTimeout = builder.flushTimeout;
  }

  /**
   * Returns a builder.
   *
   * @param dataSource provides the connections with which rows are sent and deleted
   */
  public static Builder builder(ScheduledDbClient client, DataSource dataSource) {
    return new Builder(client, dataSource);
  }

  /** Creates the table unless it exists. */
  public void createTable() throws SQLException {
    OutboxTransactions.Work<Boolean> create =
        connection -> {
          table.create(connection);
          return true;
        };
    try {
      transactions.run(create);
    } catch (SQLException e) {
      // In PostgreSQL, the statement fails if another instance creates the table at the same time.
      transactions.run(create);
    }
  }

  /** Starts the thread that sends committed operations, and returns this outbox. */
  public Outbox start() {
    thread.start();
    return this;
  }

  /** Creates a job of a task that runs when the connection's transaction commits. */
  public <P extends @Nullable Object, R extends @Nullable Object> JobHandle<R> enqueue(
      Connection connection, Task<P, R> task, P payload) throws SQLException {
    return enqueue(connection, task, payload, NewJob.now());
  }

  /** Creates a job of a task that runs after a delay. */
  public <P extends @Nullable Object, R extends @Nullable Object> JobHandle<R> enqueue(
      Connection connection, Task<P, R> task, P payload, Duration delay) throws SQLException {
    return enqueue(connection, task, payload, NewJob.in(delay));
  }

  /**
   * Creates a job of a task, like {@link #create}. Use the handle only after the commit. If the job
   * has a unique key, the handle stands for the job that holds the key, and its {@code id} and
   * {@code isDuplicate} wait up to ten seconds for the row to be sent.
   *
   * @param settings the time and further fields, such as {@code NewJob.now().id("order-7")}
   * @throws IllegalArgumentException if the job is invalid
   */
  public <P extends @Nullable Object, R extends @Nullable Object> JobHandle<R> enqueue(
      Connection connection, Task<P, R> task, P payload, NewJob settings) throws SQLException {
    JsonObject fields = task.job(payload, settings).toJson(client.payloadCodec());
    WrittenRow row = writeCreate(connection, fields);
    return new OutboxJobHandle<>(parts, thread, task, row.jobId(), row.delivery());
  }

  /**
   * Returns the handle of a committed job, which may still be in the outbox. Its methods throw an
   * {@link IllegalStateException} if there is no such job. Its cancellation is committed at once.
   */
  public <R extends @Nullable Object> JobHandle<R> job(Task<?, R> task, String id) {
    return new OutboxJobHandle<>(parts, thread, task, parts.deliveries().resolve(id), null);
  }

  /**
   * Lends a connection to the outbox while this thread uses its handles, which then need no other.
   * Without this, threads that wait for results while they hold all connections of a pool would
   * keep their own jobs from being sent.
   *
   * <pre>{@code
   * connection.commit();
   * String number = outbox.using(connection, () -> invoice.result(timeout));
   * }</pre>
   *
   * @param connection a connection from the outbox's data source. It must have no open transaction,
   *     because the outbox commits on it
   * @return the result of {@code action}
   */
  public <T extends @Nullable Object> T using(Connection connection, Supplier<T> action) {
    return transactions.using(connection, action);
  }

  /**
   * Creates a job when the connection's transaction commits. A delay counts from now.
   *
   * <p>Repeating a call has no effect, even if its job has finished. If a different job has the ID,
   * the operation is {@linkplain #rejected rejected} after the commit.
   *
   * @return the job's ID, which is generated if the job has none. If another job turns out to hold
   *     its unique key, no job has this ID; see {@link #awaitSent}
   * @throws IllegalArgumentException if the job is invalid. Checks that need the cluster take place
   *     after the commit
   */
  public String create(Connection connection, NewJob job) throws SQLException {
    return writeCreate(connection, job.toJson(client.payloadCodec())).jobId();
  }

  private WrittenRow writeCreate(Connection connection, JsonObject fields) throws SQLException {
    boolean mayWait = hasWrittenHiddenRows && fields.value("after") != null;
    return write(connection, mayWait ? Operation.CREATE_DEPENDENT : Operation.CREATE, fields);
  }

  /**
   * Creates a job when the connection's transaction commits, unless a job has its ID. That job
   * stays as it is, even if it differs or has finished.
   *
   * @return the job's ID
   * @throws IllegalArgumentException if the job is invalid or has no ID
   */
  public String createIfAbsent(Connection connection, NewJob job) throws SQLException {
    return write(connection, Operation.CREATE_IF_ABSENT, withRequiredId(job)).jobId();
  }

  /**
   * Creates a job, or replaces the one with its ID, when the connection's transaction commits. A
   * job that has finished or was cancelled runs again, unless it has already run for the same time.
   * The delay of a {@linkplain NewJob#debounced debounced} job counts from when its row is sent.
   *
   * @return the job's ID
   * @throws IllegalArgumentException if the job is invalid or has no ID
   */
  public String replace(Connection connection, NewJob job) throws SQLException {
    return write(connection, Operation.REPLACE, withRequiredId(job)).jobId();
  }

  private JsonObject withRequiredId(NewJob job) {
    JsonObject fields = job.toJson(client.payloadCodec());
    if (fields.value("id") == null) {
      throw new IllegalArgumentException("the job has no id; createIfAbsent and replace need one");
    }
    return fields;
  }

  private record WrittenRow(String jobId, Deliveries.Delivery delivery) {}

  private WrittenRow write(Connection connection, Operation operation, JsonObject job)
      throws SQLException {
    Instant now = clock.instant();
    JsonObject fixed = OutboxJobs.fixed(job, now);
    JobValidator.check(fixed);
    String id = fixed.string("id").orElseThrow();
    if (operation.isHidden()) {
      hasWrittenHiddenRows = true;
    }
    String key = job.value("id") == null ? confirmations.newKey(now) : UUID.randomUUID().toString();
    // With auto-commit, the row can be sent before the insert returns.
    Deliveries.Delivery delivery = parts.deliveries().expect(id, key, job);
    boolean isDebounced = OutboxJobs.isDebounced(operation, job);
    String body = operation.body(isDebounced ? OutboxJobs.withId(job, id) : fixed);
    String trace = client.currentTraceparent().map(TraceSuffix::of).orElse("");
    table.insert(connection, operation, id, body + trace, key, now);
    return new WrittenRow(id, delivery);
  }

  /**
   * Cancels a job when the connection's transaction commits. It is not an error if the job has
   * finished or does not exist. A job that is still in the outbox never runs.
   *
   * @throws IllegalArgumentException if the ID is invalid
   */
  public void cancel(Connection connection, String jobId) throws SQLException {
    FieldRules.check("id", Objects.requireNonNullElse(jobId, ""));
    String id = parts.deliveries().resolve(jobId);
    String key = UUID.randomUUID().toString();
    parts.deliveries().expect(id, key, null);
    table.insert(connection, Operation.CANCEL, id, null, key, clock.instant());
  }

  /**
   * Cancels the job of a handle when the connection's transaction commits. Unlike its ID, this is
   * possible before a job with a unique key has been sent.
   */
  public void cancelHandle(Connection connection, JobHandle<?> handle) throws SQLException {
    cancel(connection, handle instanceof OutboxJobHandle<?> own ? own.ownId() : handle.id());
  }

  /** Has the thread look for new rows now. Call this after a commit to avoid the poll interval. */
  public void wake() {
    thread.wake();
  }

  /**
   * Waits until the operation that this thread wrote last has been sent. Call it after the commit.
   *
   * @return the ID of its job, or of the job that holds its unique key. It is empty if the cluster
   *     has rejected the operation, which is then discarded
   * @throws io.scheduleddb.client.ResultTimeoutException if the operation is still in the table
   *     after the timeout, or while {@linkplain #failure sending fails}. It will be sent later
   * @throws IllegalStateException if this thread has written nothing, is interrupted, or can't read
   *     the table
   */
  public Optional<String> awaitSent(Duration timeout) throws SQLException {
    Deliveries.Delivery own = parts.deliveries().lastOfThisThread();
    if (new RelayWait(parts, thread, own.jobId, own, timeout).awaitOwnRow().isPresent()) {
      transactions.run(connection -> table.discardByKey(connection, own.jobId, own.key));
      return Optional.empty();
    }
    Deliveries.Receipt receipt = own.receipt;
    return Optional.of(receipt == null ? own.jobId : receipt.jobId());
  }

  /**
   * Returns the operation that this thread wrote last, to wait for it after further ones.
   *
   * @throws IllegalStateException if this thread has written nothing
   */
  public WrittenOperation lastWritten() {
    return new WrittenOperation(parts, thread, parts.deliveries().lastOfThisThread());
  }

  /**
   * Waits until the thread has sent the rows for which it was {@linkplain #wake woken}, so that a
   * direct request doesn't overtake them. Unlike {@link #flush}, this takes no connection.
   *
   * @return false if the timeout has passed first
   */
  public boolean awaitWoken(Duration timeout) throws InterruptedException {
    return thread.awaitPass(timeout);
  }

  /**
   * Sends the operations that were committed before this call. It waits for those that another
   * thread or instance is sending, up to the {@linkplain Builder#flushTimeout flush timeout}.
   *
   * @throws RuntimeException the client's exception if an operation failed temporarily. The
   *     operation stays in the table
   */
  public void flush() throws SQLException {
    Optional<Long> last = lastPending(Long.MAX_VALUE);
    long waitedNanos = 0;
    while (last.isPresent()) {
      long start = System.nanoTime();
      boolean hasProgressed = OutboxRelay.sendUnlocked(parts, OutboxRelay.Scope.flush(last.get()));
      last = lastPending(last.get());
      if (last.isEmpty()) {
        confirmations.await();
        return;
      }
      if (Duration.ofNanos(waitedNanos).compareTo(flushTimeout) >= 0) {
        OutboxRelay.LOG.log(
            Level.WARNING,
            "Outbox row %d is still unsent after %s, because another connection holds a lock"
                .formatted(last.get(), flushTimeout));
        return;
      }
      pause();
      waitedNanos = hasProgressed ? 0 : waitedNanos + System.nanoTime() - start;
    }
  }

  private Optional<Long> lastPending(long maxId) throws SQLException {
    return transactions.run(connection -> table.lastPending(connection, maxId));
  }

  /**
   * Waits before the next poll. Waiting for a row lock instead would have no portable time limit.
   */
  private static void pause() {
    try {
      Thread.sleep(FLUSH_POLL_MS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while sending the outbox", e);
    }
  }

  /** Returns why the thread's latest attempt to send failed, or empty if it succeeded. */
  public Optional<Exception> failure() {
    return thread.failure();
  }

  /** Counts the rows of the table. */
  public OutboxStatus status() throws SQLException {
    return transactions.run(connection -> table.status(connection, clock.instant()));
  }

  /** Returns up to {@code limit} rejected operations, oldest first. */
  public List<RejectedOperation> rejected(int limit) throws SQLException {
    return transactions.run(connection -> table.rejected(connection, limit));
  }

  /** Sends a rejected operation again, and returns whether it was found. */
  public boolean retry(long id) throws SQLException {
    return transactions.run(connection -> table.retry(connection, id, clock.instant()));
  }

  /** Deletes a rejected operation, and returns whether it was found. */
  public boolean discard(long id) throws SQLException {
    return transactions.run(connection -> table.discard(connection, id));
  }

  /** Stops the thread. Unsent operations stay in the table. */
  @Override
  public void close() {
    thread.close();
  }

  /** Configures an outbox. Each setter returns the same instance. */
  public static final class Builder {
    private static final Pattern TABLE = Pattern.compile("([A-Za-z_]\\w*\\.)?[A-Za-z_]\\w*");

    private final ScheduledDbClient client;
    private final DataSource dataSource;
    private String table = OutboxTable.DEFAULT_NAME;
    private Duration pollInterval = Duration.ofSeconds(1);
    private Duration flushTimeout = Duration.ofSeconds(15);
    private InstantSource clock = InstantSource.system();

    private Builder(ScheduledDbClient client, DataSource dataSource) {
      this.client = client;
      this.dataSource = dataSource;
    }

    /**
     * Sets the table's name, optionally with a schema. The default is {@code scheduled_db_outbox}.
     */
    public Builder table(String name) {
      if (!TABLE.matcher(name).matches()) {
        throw new IllegalArgumentException(
            "invalid table \""
                + name
                + "\": expected letters, digits and underscores, optionally after a schema and a dot");
      }
      table = name;
      return this;
    }

    /** Sets how often the thread looks for rows. The default is one second. */
    public Builder pollInterval(Duration interval) {
      if (interval.toMillis() < 1) {
        throw new IllegalArgumentException(
            "the poll interval must be at least 1 ms, but is " + interval);
      }
      pollInterval = interval;
      return this;
    }

    /**
     * Sets how long {@link Outbox#flush} waits for rows that another thread or instance has locked,
     * before it logs a warning and leaves them to their owner. The default is 15 seconds.
     */
    public Builder flushTimeout(Duration timeout) {
      if (timeout.isNegative()) {
        throw new IllegalArgumentException(
            "the flush timeout must be zero or more, but is " + timeout);
      }
      flushTimeout = timeout;
      return this;
    }

    /** Sets the clock from which delays count, such as that of a test node. */
    public Builder clock(InstantSource clock) {
      this.clock = clock;
      return this;
    }

    /** Creates the outbox. It sends nothing until it is started or flushed. */
    public Outbox build() {
      return new Outbox(this);
    }
  }
}
