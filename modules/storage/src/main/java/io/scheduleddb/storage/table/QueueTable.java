package io.scheduleddb.storage.table;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.codec.KeyOverridesCodec;
import io.scheduleddb.api.job.JobNotifications;
import io.scheduleddb.api.job.OAuthClient;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.namespace.Usage;
import io.scheduleddb.api.store.QueueStore;
import io.scheduleddb.api.store.StoredSize;
import io.scheduleddb.storage.sqlite.LongValues;
import io.scheduleddb.storage.sqlite.Row;
import io.scheduleddb.storage.sqlite.RowDeletion;
import io.scheduleddb.storage.sqlite.Session;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The settings of queues.
public record QueueTable(Session session) implements QueueStore.Settings {
  private static final String BY_NAME = CheckedTables.QUEUE.select() + "WHERE name = ?";

  /// An upsert, because `INSERT OR REPLACE` would reset `next_start`.
  private static final String PUT =
      "INSERT "
          + CheckedTables.QUEUE.into()
          + CheckedTables.QUEUE.columns().stream()
              .skip(1)
              .map(column -> column + " = excluded." + column)
              .collect(
                  Collectors.joining(
                      ", ", " ON CONFLICT DO UPDATE SET ", ", checksum = excluded.checksum"));

  private static final String REFERENCES =
      "SELECT " + CheckedTables.QUEUE.references("0") + " FROM queue WHERE name = ?";
  private static final RowDeletion REMOVE =
      new RowDeletion(CheckedTables.QUEUE, "0", "WHERE name = ?");
  private static final String NAMES = "SELECT name FROM queue ORDER BY name LIMIT ?";
  private static final String COUNT = "SELECT count(*) FROM queue";
  private static final String NEXT_START = "SELECT next_start FROM queue WHERE name = ?";
  private static final String RESERVE = "UPDATE queue SET next_start = ? WHERE name = ?";

  private static final String HELD = CheckedTables.QUEUE_HOLD.select() + "WHERE queue = ?";
  private static final String HOLD = "INSERT OR REPLACE " + CheckedTables.QUEUE_HOLD.into();
  private static final String REMOVE_HOLD = "DELETE FROM queue_hold WHERE queue = ?";
  private static final String FORGET_HOLDS = "DELETE FROM queue_hold WHERE until < ?";

  /// Finds the next queue name, among both the configured queues and the queues that jobs refer to.
  /// Each of the two takes one index lookup.
  private static final String NEXT_NAME =
      """
      SELECT min(name) FROM (
        SELECT min(name) AS name FROM queue WHERE name > ?1
        UNION ALL
        SELECT min(queue) FROM spec WHERE queue > ?1)\
      """;

  @Override
  public @Nullable Queue queue(String name) {
    return session.setting(
        Queue.class, name, (it, key) -> it.sql(BY_NAME).text(key).first(QueueTable::read));
  }

  public List<Queue> queues(String after, int limit) {
    List<Queue> found = new ArrayList<>();
    String name = after;
    while (found.size() < limit) {
      name = session.sql(NEXT_NAME).text(name).first(Row::textOrNull);
      if (name == null) {
        break;
      }
      found.add(Objects.requireNonNullElse(queue(name), Queue.unlimited(name)));
    }
    return found;
  }

  /// Returns the names of the queues that have settings.
  public List<String> names(int limit) {
    return session.sql(NAMES).number(limit).all(Row::text);
  }

  @Override
  public void put(Queue queue) {
    resize(queue.name(), StoredSize.of(queue));
    Queue.Rate rate = queue.rate();
    Queue.Rate keyRate = queue.keyRate();
    @Nullable Object[] row = {
      queue.name(),
      rate == null ? null : (long) rate.starts(),
      rate == null ? null : rate.period().toMillis(),
      nullIfZero(queue.concurrency()),
      (long) queue.keyConcurrency(),
      queue.paused() ? 1L : 0L,
      queue.reason(),
      queue.signingSecret(),
      NotificationTable.text(queue.notifications().onFailure()),
      NotificationTable.text(queue.notifications().onSuccess()),
      OAuthClient.textOrNull(queue.oauth()),
      // The defaults are NULL, as in a migrated row.
      rate == null ? null : nullIfZero(rate.burst()),
      queue.order().fair() ? 1L : null,
      queue.order().strictPriority() ? 1L : null,
      keyRate == null ? null : (long) keyRate.starts(),
      keyRate == null ? null : keyRate.period().toMillis(),
      keyRate == null ? null : nullIfZero(keyRate.burst()),
      queue.keepCompleted() == null ? null : queue.keepCompleted().toMillis(),
      code(queue.keyBackoff()),
      KeyOverridesCodec.toBytes(queue.keyOverrides())
    };
    session.longValues().release(CheckedTables.QUEUE, session.sql(REFERENCES).text(queue.name()));
    session.longValues().insert(PUT, CheckedTables.QUEUE, row, LongValues.UNSHARED);
    session.noteSettingsChange();
  }

  private static @Nullable Long nullIfZero(long number) {
    return number == 0 ? null : number;
  }

  @Override
  public boolean remove(String name) {
    resize(name, 0);
    session.noteSettingsChange();
    return !REMOVE.run(session, name).isEmpty();
  }

  @Override
  public int count() {
    Long count = session.sql(COUNT).first(Row::number);
    return count == null ? 0 : count.intValue();
  }

  @Override
  public long nextStart(String name) {
    Long micros = session.sql(NEXT_START).text(name).first(Row::number);
    return micros == null ? 0 : micros;
  }

  @Override
  public void nextStart(String name, long micros) {
    session.sql(RESERVE).number(micros).text(name).run();
  }

  @Override
  public @Nullable Instant heldUntil(String name) {
    return session.setting(Instant.class, name, QueueTable::readHold);
  }

  private static @Nullable Instant readHold(Session session, String name) {
    return session
        .sql(HELD)
        .text(name)
        .first(row -> row.verify(CheckedTables.QUEUE_HOLD).skip(1).instantOrNull());
  }

  @Override
  public void hold(String name, @Nullable Instant until) {
    if (until == null) {
      session.sql(REMOVE_HOLD).text(name).run();
    } else {
      session.sql(HOLD).text(name).instant(until).checksum(CheckedTables.QUEUE_HOLD).run();
    }
    session.noteSettingsChange();
  }

  @Override
  public void forgetHolds(Instant now) {
    if (session.sql(FORGET_HOLDS).instant(now).run() > 0) {
      session.noteSettingsChange();
    }
  }

  /// Updates the namespace's storage usage. Call this before a row is written, or with `bytes` set
  /// to 0 before it is removed.
  private void resize(String name, long bytes) {
    Queue stored = queue(name);
    long before = stored == null ? 0 : StoredSize.of(stored);
    UsageTable.resized(session, NamespaceName.of(name), Usage.Kind.QUEUES, before, bytes);
  }

  private static Queue read(Row row) {
    String name = row.verify(CheckedTables.QUEUE).text();
    int starts = row.code();
    Duration period = row.millis();
    int concurrency = row.code();
    int keyConcurrency = row.code();
    boolean paused = row.flag();
    String reason = row.textOrNull();
    String signingSecret = row.textOrNull();
    JobNotifications notifications = NotificationTable.read(row);
    OAuthClient oauth = OAuthClient.parseOrNull(row.textOrNull());
    return new Queue(
        name,
        rate(starts, period, row.code()),
        concurrency,
        keyConcurrency,
        paused,
        reason,
        signingSecret,
        notifications,
        oauth,
        new Queue.Order(row.flag(), row.flag()),
        rate(row.code(), row.millis(), row.code()),
        row.millisOrNull(),
        keyBackoff(row.numberOrNull()),
        KeyOverridesCodec.fromBytes(row.bytesOrNull()));
  }

  private static @Nullable Long code(Queue.KeyBackoff keyBackoff) {
    return switch (keyBackoff) {
      case BY_LIMIT -> null;
      case HOLD -> 0L;
      case RELEASE -> 1L;
    };
  }

  private static Queue.KeyBackoff keyBackoff(@Nullable Long code) {
    if (code == null) {
      return Queue.KeyBackoff.BY_LIMIT;
    }
    return code == 0 ? Queue.KeyBackoff.HOLD : Queue.KeyBackoff.RELEASE;
  }

  private static Queue.@Nullable Rate rate(int starts, Duration period, int burst) {
    return starts == 0 ? null : new Queue.Rate(starts, period, burst);
  }
}
