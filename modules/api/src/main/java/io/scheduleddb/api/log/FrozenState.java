package io.scheduleddb.api.log;

/// A snapshot of a store's content at one log position, unaffected by later writes.
public interface FrozenState extends AutoCloseable {
  LogPosition position();

  /// Returns the store's schema version (1 or higher), which determines what is hashed and how. In
  /// a mixed-version cluster, equivalent replicas can have different schemas and digests.
  int schema();

  /// Returns a hexadecimal digest of the replicated content. The digest is identical on every
  /// replica with this position and [#schema]. If the digest contains a hyphen, the part before the
  /// hyphen is identical even on replicas with different schemas. Takes time proportional to the
  /// size of the store. Not thread-safe.
  String hash();

  /// Reads all content and throws a `StorageException` if any of it is damaged. Takes time
  /// proportional to the size of the store. An in-memory store has nothing to verify.
  default void verify() {}

  /// Like [#verify], but only for the structure of the file, which is much faster.
  default void verifyPages() {}

  @Override
  void close();
}
