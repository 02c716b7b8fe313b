package io.scheduleddb.storage.table;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.codec.SecretCodec;
import io.scheduleddb.api.namespace.Usage;
import io.scheduleddb.api.secret.Secret;
import io.scheduleddb.api.store.SecretStore;
import io.scheduleddb.api.store.StoredSize;
import io.scheduleddb.storage.sqlite.LongColumn;
import io.scheduleddb.storage.sqlite.LongValues;
import io.scheduleddb.storage.sqlite.Row;
import io.scheduleddb.storage.sqlite.RowDeletion;
import io.scheduleddb.storage.sqlite.Session;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Secrets.
public final class SecretTable implements SecretStore.Reader, SecretStore.Writer {
  private static final String BY_NAME = CheckedTables.SECRET.select() + "WHERE name = ?";
  private static final String PAGE =
      CheckedTables.SECRET.select() + "WHERE name > ? ORDER BY name LIMIT ?";

  /// The [StoredSize] of a row, in SQL.
  static final String BYTES = StoredSize.RESOURCE + " + " + LongColumn.size("body");

  private static final String SIZE = "SELECT " + BYTES + " FROM secret WHERE name = ?";
  private static final String COUNT = "SELECT count(*) FROM secret";
  private static final String PUT = "INSERT " + CheckedTables.SECRET.into();
  private static final RowDeletion REMOVE =
      new RowDeletion(CheckedTables.SECRET, "0", "WHERE name = ?");

  private final Session session;

  public SecretTable(Session session) {
    this.session = session;
  }

  @Override
  public @Nullable Secret secret(String name) {
    return session.sql(BY_NAME).text(name).first(SecretTable::read);
  }

  @Override
  public List<Secret> secrets(String after, int limit) {
    return session.sql(PAGE).text(after).number(limit).all(SecretTable::read);
  }

  private static Secret read(Row row) {
    return SecretCodec.read(row.verify(CheckedTables.SECRET).skip(1).bytes());
  }

  @Override
  public int count() {
    return Objects.requireNonNull(session.sql(COUNT).first(Row::number)).intValue();
  }

  @Override
  public void put(Secret secret) {
    resize(secret.name(), StoredSize.of(secret));
    REMOVE.run(session, secret.name());
    @Nullable Object[] row = {secret.name(), SecretCodec.toBytes(secret)};
    session.longValues().insert(PUT, CheckedTables.SECRET, row, LongValues.UNSHARED);
    session.noteSettingsChange();
  }

  @Override
  public void remove(String name) {
    resize(name, 0);
    REMOVE.run(session, name);
    session.noteSettingsChange();
  }

  /// Updates the namespace's storage usage. Call this before a row is written, or with `bytes` set
  /// to 0 before it is removed.
  private void resize(String name, long bytes) {
    long before = Objects.requireNonNullElse(session.sql(SIZE).text(name).first(Row::number), 0L);
    UsageTable.resized(session, NamespaceName.of(name), Usage.Kind.SECRETS, before, bytes);
  }
}
