package io.scheduleddb.storage.table;

import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.storage.sqlite.Row;
import io.scheduleddb.storage.sqlite.Session;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The last applied log position and the next job and namespace numbers. They are held in memory
/// during a transaction and stored once at its end.
public final class MetaTable {
  private static final String LOAD = CheckedTables.META.select();

  /// Reads only the position, so that it also works with earlier schemas.
  private static final String POSITION = "SELECT term, idx FROM meta";

  private static final String STORE =
      "UPDATE meta SET term = ?2, idx = ?3, next_number = ?4, next_namespace = ?5, checksum = ?6 WHERE one = ?1";

  private final Session session;
  private State stored;
  private State current;

  /// Loads the stored values. The session must be entered.
  public MetaTable(Session session) {
    this.session = session;
    stored = Objects.requireNonNull(session.sql(LOAD).first(State::read), "meta is empty");
    current = stored;
  }

  /// Returns the last applied log position of a database. The session must be entered.
  public static @Nullable LogPosition position(Session session) {
    return session.sql(POSITION).first(row -> new LogPosition(row.number(), row.number()));
  }

  public void applied(LogPosition position) {
    current = new State(position, current.nextNumber, current.nextNamespace);
  }

  public long nextNumber() {
    current = new State(current.position, current.nextNumber + 1, current.nextNamespace);
    return current.nextNumber - 1;
  }

  /// Returns whether no job and no namespace has ever been stored.
  public boolean isUnused() {
    return current.nextNumber == 1 && current.nextNamespace == 1;
  }

  long nextNamespace() {
    current = new State(current.position, current.nextNumber, current.nextNamespace + 1);
    return current.nextNamespace - 1;
  }

  public void store() {
    if (!current.equals(stored)) {
      LogPosition position = current.position;
      session
          .sql(STORE)
          .number(1)
          .number(position.term())
          .number(position.index())
          .number(current.nextNumber)
          .number(current.nextNamespace)
          .checksum(CheckedTables.META)
          .run();
    }
  }

  /// Marks the stored values as committed and returns the position.
  public LogPosition committed() {
    stored = current;
    return stored.position;
  }

  public void forget() {
    current = stored;
  }

  private record State(LogPosition position, long nextNumber, long nextNamespace) {
    static State read(Row row) {
      row.verify(CheckedTables.META).skip(1);
      return new State(new LogPosition(row.number(), row.number()), row.number(), row.number());
    }
  }
}
