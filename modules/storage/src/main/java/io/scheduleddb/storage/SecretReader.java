package io.scheduleddb.storage;

import io.scheduleddb.api.secret.Secret;
import io.scheduleddb.api.store.SecretStore;
import io.scheduleddb.storage.table.SecretTable;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Reads secrets through the reader pool.
record SecretReader(SqliteJobStore store) implements SecretStore.Reader {
  @Override
  public @Nullable Secret secret(String name) {
    return store.<@Nullable Secret>read(
        open -> open.setting(Secret.class, name, session -> new SecretTable(session).secret(name)));
  }

  @Override
  public List<Secret> secrets(String after, int limit) {
    return store.ask(session -> new SecretTable(session).secrets(after, limit));
  }
}
