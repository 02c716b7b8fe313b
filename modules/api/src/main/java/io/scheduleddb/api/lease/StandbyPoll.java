package io.scheduleddb.api.lease;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/// A waiting poll that its node may *choose*: the node then logs the poll in the same entry as a
/// command that makes work for it. A poll is chosen at most once, and must not take other leases
/// before [#withdraw] has returned true.
public interface StandbyPoll extends AutoCloseable {
  /// Completes when the chosen poll has been applied, or when an earlier poll with the same request
  /// ID has, whose leases this one may need to return.
  CompletableFuture<?> signal();

  /// Ends the standby. Returns false if the poll was chosen, so that it may have [#leases].
  boolean withdraw();

  /// Waits for the leases of a chosen poll. There are none if another poll or a limit came first.
  List<GrantedLease> leases();

  /// Ends the poll. Until then, its worker counts as polling.
  @Override
  void close();
}
