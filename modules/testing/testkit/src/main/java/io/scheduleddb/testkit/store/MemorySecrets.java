package io.scheduleddb.testkit.store;

import io.scheduleddb.api.secret.Secret;
import io.scheduleddb.api.store.SecretStore;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The secrets of one transaction.
record MemorySecrets(Tables tables, MemoryWriter writer) implements SecretStore.Writer {

  /// Reads the committed state.
  record Committed(MemoryJobStore store) implements SecretStore.Reader {
    @Override
    public @Nullable Secret secret(String name) {
      return store.committed(tables -> tables.secrets.get(name));
    }

    @Override
    public List<Secret> secrets(String after, int limit) {
      return store.committed(
          tables -> tables.secrets.tailMap(after, false).values().stream().limit(limit).toList());
    }
  }

  @Override
  public @Nullable Secret secret(String name) {
    return tables.secrets.get(name);
  }

  @Override
  public int count() {
    return tables.secrets.size();
  }

  @Override
  public void put(Secret secret) {
    writer.set(tables.secrets, secret.name(), secret);
  }

  @Override
  public void remove(String name) {
    writer.set(tables.secrets, name, null);
  }
}
