package io.scheduleddb.api.log;

/// How a client's command uses storage, which determines how early it is refused.
public enum StorageDemand {
  /// It deletes, cancels or reports existing work, and so can't be repeated without bound. It is
  /// never refused.
  NONE,
  /// It stores only an audit record or an idempotency key, and may be needed in an emergency. It is
  /// refused only well beyond a limit.
  RECORD,
  /// It adds data or executions, and is refused at a limit.
  DATA
}
