package io.scheduleddb.api.store;

import io.scheduleddb.api.secret.Secret;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The part of a [JobStore] that stores secrets.
public interface SecretStore {

  /// Read operations.
  interface Reader {
    @Nullable Secret secret(String name);

    /// Returns the secrets after `after`, ordered by name.
    List<Secret> secrets(String after, int limit);
  }

  /// Write operations.
  interface Writer {
    @Nullable Secret secret(String name);

    /// Returns the number of secrets.
    int count();

    /// Inserts or replaces a secret.
    void put(Secret secret);

    void remove(String name);
  }
}
