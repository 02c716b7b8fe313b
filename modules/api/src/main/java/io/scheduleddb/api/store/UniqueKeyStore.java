package io.scheduleddb.api.store;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.Uniqueness;
import org.jspecify.annotations.Nullable;

/// The part of a [JobStore] that remembers which job took each unique key last. The entry is
/// removed with its job.
public interface UniqueKeyStore {
  /// Read operations.
  interface Reader {
    /// Returns the number of the job that took a key last, or null.
    @Nullable Long lastHolder(NamespaceName namespace, String key);
  }

  /// Write operations, valid only inside [JobStore#write].
  interface Writer extends Reader {
    /// Gives a key to a job, replacing both the key's and the job's previous entry.
    void take(Job job, Uniqueness unique);

    /// Removes the entry of a job, if it has one.
    void release(long job);
  }
}
