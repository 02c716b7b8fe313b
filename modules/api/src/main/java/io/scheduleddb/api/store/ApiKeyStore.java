package io.scheduleddb.api.store;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.access.ApiKey;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The part of a [JobStore] that stores API keys.
public interface ApiKeyStore {

  /// Read operations.
  interface Reader {
    @Nullable ApiKey key(String id);

    /// Returns the keys after `after`, ordered by ID.
    List<ApiKey> keys(String after, int limit);

    /// Returns the keys after `after` that belong to the namespace `owner`, ordered by ID. Doesn't
    /// read the keys of other namespaces.
    List<ApiKey> keys(NamespaceName owner, String after, int limit);
  }

  /// Write operations.
  interface Writer {
    @Nullable ApiKey key(String id);

    /// See [Reader#keys(NamespaceName, String, int)].
    List<ApiKey> keys(NamespaceName owner, String after, int limit);

    /// Returns the number of keys.
    int count();

    /// Inserts or replaces a key.
    void put(ApiKey key);

    void remove(String id);
  }
}
