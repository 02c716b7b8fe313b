package io.scheduleddb.storage;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.access.ApiKey;
import io.scheduleddb.api.store.ApiKeyStore;
import io.scheduleddb.storage.table.ApiKeyTable;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Reads API keys through the reader pool.
record ApiKeyReader(SqliteJobStore store) implements ApiKeyStore.Reader {
  @Override
  public @Nullable ApiKey key(String id) {
    return store.<@Nullable ApiKey>read(
        open -> open.setting(ApiKey.class, id, session -> new ApiKeyTable(session).key(id)));
  }

  @Override
  public List<ApiKey> keys(String after, int limit) {
    return store.ask(session -> new ApiKeyTable(session).keys(after, limit));
  }

  @Override
  public List<ApiKey> keys(NamespaceName owner, String after, int limit) {
    return store.ask(session -> new ApiKeyTable(session).keys(owner, after, limit));
  }
}
