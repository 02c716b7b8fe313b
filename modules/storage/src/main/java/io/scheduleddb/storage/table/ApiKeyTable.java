package io.scheduleddb.storage.table;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.access.ApiKey;
import io.scheduleddb.api.codec.ApiKeyCodec;
import io.scheduleddb.api.namespace.Usage;
import io.scheduleddb.api.store.ApiKeyStore;
import io.scheduleddb.api.store.StoredSize;
import io.scheduleddb.storage.sqlite.LongValues;
import io.scheduleddb.storage.sqlite.Row;
import io.scheduleddb.storage.sqlite.RowDeletion;
import io.scheduleddb.storage.sqlite.Session;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// API keys.
public final class ApiKeyTable implements ApiKeyStore.Reader, ApiKeyStore.Writer {
  private static final String BY_ID = CheckedTables.API_KEY.select() + "WHERE id = ?";
  private static final String PAGE =
      CheckedTables.API_KEY.select() + "WHERE id > ? ORDER BY id LIMIT ?";
  private static final String PAGE_OF_NAMESPACE =
      CheckedTables.API_KEY.select()
          + "INDEXED BY api_key_by_namespace WHERE namespace = ? AND id > ? ORDER BY id LIMIT ?";
  private static final String COUNT = "SELECT count(*) FROM api_key";
  private static final String PUT = "INSERT " + CheckedTables.API_KEY.into();
  private static final RowDeletion REMOVE =
      new RowDeletion(CheckedTables.API_KEY, "0", "WHERE id = ?");

  private final Session session;

  public ApiKeyTable(Session session) {
    this.session = session;
  }

  @Override
  public @Nullable ApiKey key(String id) {
    return session.sql(BY_ID).text(id).first(ApiKeyTable::read);
  }

  @Override
  public List<ApiKey> keys(String after, int limit) {
    return session.sql(PAGE).text(after).number(limit).all(ApiKeyTable::read);
  }

  @Override
  public List<ApiKey> keys(NamespaceName owner, String after, int limit) {
    return session
        .sql(PAGE_OF_NAMESPACE)
        .text(owner.value())
        .text(after)
        .number(limit)
        .all(ApiKeyTable::read);
  }

  private static ApiKey read(Row row) {
    return ApiKeyCodec.read(row.verify(CheckedTables.API_KEY).skip(1).bytes());
  }

  @Override
  public int count() {
    return Objects.requireNonNull(session.sql(COUNT).first(Row::number)).intValue();
  }

  @Override
  public void put(ApiKey key) {
    remove(key.id());
    NamespaceName owner = key.binding().owner();
    UsageTable.resized(session, owner, Usage.Kind.KEYS, 0, StoredSize.of(key));
    @Nullable Object[] row = {key.id(), ApiKeyCodec.toBytes(key), owner.value()};
    session.longValues().insert(PUT, CheckedTables.API_KEY, row, LongValues.UNSHARED);
    session.noteSettingsChange();
  }

  @Override
  public void remove(String id) {
    ApiKey key = key(id);
    if (key != null) {
      UsageTable.resized(session, key.binding().owner(), Usage.Kind.KEYS, StoredSize.of(key), 0);
      REMOVE.run(session, id);
      session.noteSettingsChange();
    }
  }
}
