package io.scheduleddb.storage.table;

import static io.scheduleddb.api.delivery.ExecutionState.Untimed.HELD;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.lease.QuotaWait;
import io.scheduleddb.api.namespace.Usage;
import io.scheduleddb.api.store.StoredSize;
import io.scheduleddb.api.store.TurnStore;
import io.scheduleddb.storage.sqlite.CheckedTable;
import io.scheduleddb.storage.sqlite.Row;
import io.scheduleddb.storage.sqlite.Session;
import io.scheduleddb.storage.sqlite.SqlStatement;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The tables `queue_state`, `key_limit` and `quota_wait`.
public record TurnTable(Session session) implements TurnStore {
  private static final CheckedTable STATE = CheckedTables.QUEUE_STATE;
  private static final CheckedTable LIMIT = CheckedTables.KEY_LIMIT;
  private static final CheckedTable WAIT = CheckedTables.QUOTA_WAIT;

  private static final String GET_STATE = STATE.select() + "WHERE queue = ?";
  private static final String PUT_STATE = "INSERT OR REPLACE " + STATE.into();
  private static final String REMOVE_STATE = "DELETE FROM queue_state WHERE queue = ?";
  private static final String QUEUES = "SELECT queue FROM queue_state";
  private static final String GET_LIMIT = LIMIT.select() + "WHERE queue = ? AND key = ?";
  private static final String FIRST_LIMITS =
      LIMIT.select() + "WHERE queue = ? ORDER BY check_at, key LIMIT ?";
  private static final String IN_NAMESPACE =
      LIMIT.select()
          + "WHERE queue >= ?1 || '/' AND queue < ?1 || '0' ORDER BY queue, key LIMIT ?2";
  private static final String HELD =
      LIMIT.select() + "WHERE queue = ? AND key > ? AND held_until > ? ORDER BY key LIMIT ?";
  private static final String INSERT_LIMIT = "INSERT " + LIMIT.into();
  private static final String REMOVE_LIMIT = "DELETE FROM key_limit WHERE queue = ? AND key = ?";
  private static final String LINE = WAIT.select() + "WHERE namespace = ? ORDER BY number";
  private static final String PUT_WAIT = "INSERT OR REPLACE " + WAIT.into();
  private static final String REMOVE_WAIT =
      "DELETE FROM quota_wait WHERE namespace = ? AND number = ?";

  /// Returns the queues that have a state.
  public List<String> queues() {
    return session.sql(QUEUES).all(Row::text);
  }

  @Override
  public QueueState state(String queue) {
    return Objects.requireNonNullElse(
        session.sql(GET_STATE).text(queue).first(TurnTable::readState), QueueState.NONE);
  }

  private static QueueState readState(Row row) {
    long lastTurn = row.verify(STATE).skip(1).number();
    int limitedKeys = row.code();
    Long stage = row.numberOrNull();
    if (stage == null) {
      return new QueueState(lastTurn, limitedKeys, null, row.skip(4).textOrNull());
    }
    Position reordered =
        new Position(
            EnumCodes.STAGE.word(stage.intValue()),
            row.code(),
            row.number(),
            row.number(),
            row.instant());
    return new QueueState(lastTurn, limitedKeys, reordered, row.textOrNull());
  }

  @Override
  public void put(String queue, QueueState state) {
    if (state.equals(QueueState.NONE)) {
      session.sql(REMOVE_STATE).text(queue).run();
      return;
    }
    SqlStatement put =
        session.sql(PUT_STATE).text(queue).number(state.lastTurn()).number(state.limitedKeys());
    bind(put, state.reordered()).text(state.resumedKey()).checksum(STATE).run();
  }

  static SqlStatement bind(SqlStatement statement, @Nullable Position position) {
    return position == null
        ? statement.nothing().nothing().nothing().nothing().nothing()
        : statement
            .number(EnumCodes.STAGE.of(position.stage()))
            .number(position.level())
            .number(position.rank())
            .number(position.job())
            .instant(position.due());
  }

  @Override
  public @Nullable KeyLimit keyLimit(String queue, String key) {
    return session.sql(GET_LIMIT).text(queue).text(key).first(TurnTable::readLimit);
  }

  @Override
  public List<KeyLimit> keyLimits(String queue, int limit) {
    return session.sql(FIRST_LIMITS).text(queue).number(limit).all(TurnTable::readLimit);
  }

  @Override
  public List<KeyLimit> heldKeys(String queue, String after, Instant now, int limit) {
    return session
        .sql(HELD)
        .text(queue)
        .text(after)
        .instant(now)
        .number(limit)
        .all(TurnTable::readLimit);
  }

  @Override
  public List<KeyLimit> keyLimits(NamespaceName namespace, int limit) {
    return session
        .sql(IN_NAMESPACE)
        .text(namespace.value())
        .number(limit)
        .all(TurnTable::readLimit);
  }

  private static KeyLimit readLimit(Row row) {
    return new KeyLimit(
        row.verify(LIMIT).text(),
        row.text(),
        row.code(),
        row.number(),
        row.instant(),
        row.instant());
  }

  @Override
  public boolean put(KeyLimit limit) {
    boolean isNew = !delete(limit);
    session
        .sql(INSERT_LIMIT)
        .text(limit.queue())
        .text(limit.key())
        .number(limit.rate())
        .number(limit.nextMicros())
        .instant(limit.heldUntil())
        .instant(limit.checkAt())
        .checksum(LIMIT)
        .run();
    if (isNew) {
      resized(limit, 0, StoredSize.of(limit));
    }
    return isNew;
  }

  @Override
  public void remove(KeyLimit limit) {
    if (delete(limit)) {
      resized(limit, StoredSize.of(limit), 0);
    }
  }

  private boolean delete(KeyLimit limit) {
    return session.sql(REMOVE_LIMIT).text(limit.queue()).text(limit.key()).run() > 0;
  }

  private void resized(KeyLimit limit, long before, long after) {
    UsageTable.resized(session, NamespaceName.of(limit.queue()), Usage.Kind.HISTORY, before, after);
  }

  @Override
  public List<QuotaWait> line(NamespaceName namespace) {
    return session
        .sql(LINE)
        .text(namespace.value())
        .all(row -> {
          long number = row.verify(WAIT).skip(1).number();
          return new QuotaWait(row.text(), number, row.instantOrNull());
        });
  }

  @Override
  public void put(QuotaWait wait) {
    withKey(PUT_WAIT, wait).text(wait.queue()).instant(wait.offeredAt()).checksum(WAIT).run();
  }

  @Override
  public void remove(QuotaWait wait) {
    withKey(REMOVE_WAIT, wait).run();
  }

  private SqlStatement withKey(String sql, QuotaWait wait) {
    return session.sql(sql).text(NamespaceName.of(wait.queue()).value()).number(wait.number());
  }
}
