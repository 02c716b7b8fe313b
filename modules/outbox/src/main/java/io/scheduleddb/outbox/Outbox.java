package io.scheduleddb.outbox;

import io.scheduleddb.client.JsonObject;
import io.scheduleddb.client.NewJob;
import io.scheduleddb.client.ScheduledDbClient;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.sql.DataSource;

/**
 * Creates and cancels jobs in the caller's JDBC transaction. Each operation is a row in a table of
 * the application's database, and is sent to the cluster after the commit.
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
  private static final int MAX_JOB_BYTES = 1 << 20;

  private final ScheduledDbClient client;
  private final OutboxTable table;
  private final OutboxTransactions transactions;
  private final InstantSource clock;
  private final OutboxThread thread;

  private Outbox(Builder builder) {
    client = builder.client;
    table = new OutboxTable(builder.table);
    transactions = new OutboxTransactions(builder.dataSource);
    clock = builder.clock;
    thread = new OutboxThread(this::flush, builder.pollInterval);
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

  /**
   * Creates a job when the connection's transaction commits. A delay counts from now.
   *
   * @return the job's ID, which is generated if the job has none
   * @throws IllegalArgumentException if the ID, the delay or the payload is invalid. The server
   *     checks the other fields after the commit; see {@link #rejected}
   */
  public String create(Connection connection, NewJob job) throws SQLException {
    Instant now = clock.instant();
    JsonObject fixed = OutboxJobs.fixed(job.toJson(client.payloadCodec()), now);
    String body = fixed.toString();
    int bytes = body.getBytes(StandardCharsets.UTF_8).length;
    if (bytes > MAX_JOB_BYTES) {
      throw new IllegalArgumentException(
          "the job has " + bytes + " bytes as JSON; the limit is " + MAX_JOB_BYTES);
    }
    String id = fixed.string("id").orElseThrow();
    table.insert(connection, id, body, now);
    return id;
  }

  /**
   * Cancels a job when the connection's transaction commits. It is not an error if the job has
   * finished or does not exist. A job that is still in the outbox never runs.
   *
   * @throws IllegalArgumentException if the ID is invalid
   */
  public void cancel(Connection connection, String jobId) throws SQLException {
    table.insert(connection, OutboxJobs.checkedId(jobId), null, clock.instant());
  }

  /** Has the thread look for new rows now. Call this after a commit to avoid the poll interval. */
  public void wake() {
    thread.wake();
  }

  /**
   * Sends all committed operations from the calling thread, except those that another thread or
   * instance is sending.
   *
   * @throws RuntimeException the client's exception if an operation failed temporarily. The
   *     operation stays in the table
   */
  public void flush() throws SQLException {
    OutboxRelay pass;
    do {
      pass = new OutboxRelay(client.jobs().async(), table, transactions);
      boolean hasMore = true;
      while (hasMore) {
        hasMore = pass.sendPage();
      }
      // Settling a row can make the next row of its job sendable.
    } while (pass.settled() > 0 && !Thread.currentThread().isInterrupted());
    if (pass.failure() != null) {
      throw pass.failure();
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
    return transactions.run(connection -> table.retry(connection, id));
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
