package io.scheduleddb.api.log;

/// The content of a store at one position, while others go on writing.
public interface FrozenState extends AutoCloseable {
  LogPosition position();

  /// The version of the store's schema, from 1 on: what there is to digest, and how. While nodes of
  /// two versions run, equal replicas may have two schemas, and two digests.
  int schema();

  /// A digest of everything that equal replicas share, in hexadecimal: the same on every replica at
  /// this position with this [#schema]. If it has a hyphen, the part before it is also the same
  /// across schemas. Takes as long as the store is large. One thread.
  String hash();

  /// Reads all content and throws a `StorageException` if any of it is damaged. Takes as long as
  /// the store is large. A store that is held in memory has nothing to verify.
  default void verify() {}

  @Override
  void close();
}
