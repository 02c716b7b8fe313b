package io.scheduleddb.testkit.promises;

import io.scheduleddb.testkit.model.JobHistory;
import io.scheduleddb.testkit.model.SeenCall;

/// No call starts after a cancel request has returned `cancelled` rather than `in_flight`.
final class NothingStartsAfterCancelled extends Promise {
  @Override
  void arrived(SeenCall call, JobHistory history) {
    check(!history.lifecycle().isStopped(), "sent after its job was cancelled", call, history);
  }
}
