package io.scheduleddb.testkit.store;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.access.ApiKey;
import io.scheduleddb.api.store.ApiKeyStore;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The API keys of one transaction.
record MemoryApiKeys(Tables tables, MemoryWriter writer) implements ApiKeyStore.Writer {

  /// Reads the committed state.
  record Committed(MemoryJobStore store) implements ApiKeyStore.Reader {
    @Override
    public @Nullable ApiKey key(String id) {
      return store.committed(tables -> tables.apiKeys.get(id));
    }

    @Override
    public List<ApiKey> keys(String after, int limit) {
      return store.committed(
          tables -> tables.apiKeys.tailMap(after, false).values().stream().limit(limit).toList());
    }

    @Override
    public List<ApiKey> keys(NamespaceName owner, String after, int limit) {
      return keys(after, Integer.MAX_VALUE).stream()
          .filter(key -> key.binding().owner().equals(owner))
          .limit(limit)
          .toList();
    }
  }

  @Override
  public @Nullable ApiKey key(String id) {
    return tables.apiKeys.get(id);
  }

  @Override
  public List<ApiKey> keys(NamespaceName owner, String after, int limit) {
    return tables.apiKeys.tailMap(after, false).values().stream()
        .filter(key -> key.binding().owner().equals(owner))
        .limit(limit)
        .toList();
  }

  @Override
  public int count() {
    return tables.apiKeys.size();
  }

  @Override
  public void put(ApiKey key) {
    writer.set(tables.apiKeys, key.id(), key);
  }

  @Override
  public void remove(String id) {
    writer.set(tables.apiKeys, id, null);
  }
}
