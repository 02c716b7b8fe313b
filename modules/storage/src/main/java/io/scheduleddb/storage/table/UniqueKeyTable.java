package io.scheduleddb.storage.table;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.Uniqueness;
import io.scheduleddb.api.store.UniqueKeyStore;
import io.scheduleddb.storage.sqlite.Session;
import org.jspecify.annotations.Nullable;

/// The job that took each unique key last.
public record UniqueKeyTable(Session session) implements UniqueKeyStore.Writer {
  private static final String BY_KEY = CheckedTables.UNIQUE_KEY.select() + "WHERE key = ?";
  private static final String TAKE = "REPLACE " + CheckedTables.UNIQUE_KEY.into();
  private static final String RELEASE = "DELETE FROM unique_key WHERE job = ?";

  @Override
  public @Nullable Long lastHolder(NamespaceName namespace, String key) {
    return session
        .sql(BY_KEY)
        .text(namespace + "/" + key)
        .first(row -> row.verify(CheckedTables.UNIQUE_KEY).number());
  }

  @Override
  public void take(Job job, Uniqueness unique) {
    session
        .sql(TAKE)
        .number(job.number())
        .text(job.id().namespace() + "/" + unique.key())
        .instant(unique.windowEnd(job))
        .checksum(CheckedTables.UNIQUE_KEY)
        .run();
  }

  @Override
  public void release(long job) {
    session.sql(RELEASE).number(job).run();
  }
}
