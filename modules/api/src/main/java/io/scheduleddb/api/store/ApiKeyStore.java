package io.scheduleddb.api.store;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.access.ApiKey;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Port: the part of a [JobStore] that keeps API keys.
public interface ApiKeyStore {

  /// The reading side.
  interface Reader {
    @Nullable ApiKey key(String id);

    /// In the order of their ids, those behind `after`.
    List<ApiKey> keys(String after, int limit);

    /// Returns the keys that belong to a namespace, in the same order. Reads no others.
    List<ApiKey> keys(NamespaceName owner, String after, int limit);
  }

  /// The writing side.
  interface Writer {
    @Nullable ApiKey key(String id);

    /// How many there are.
    int count();

    /// Stores a key in place of the one that has its id.
    void put(ApiKey key);

    void remove(String id);
  }
}
