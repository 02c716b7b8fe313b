package io.scheduleddb.scheduler.delegation;

import io.scheduleddb.api.delivery.CallSender.Ongoing;
import org.jspecify.annotations.Nullable;

/// Aborts a call that may not have started yet. Thread-safe.
final class EarlyAbort {
  private @Nullable Ongoing call;
  private boolean aborted;

  /// Registers the started call, and aborts it immediately if an abort was already requested.
  void begun(Ongoing ongoing) {
    boolean late;
    synchronized (this) {
      call = ongoing;
      late = aborted;
    }
    if (late) {
      ongoing.abort();
    }
  }

  /// Aborts the call now or when it starts. Returns whether it had started.
  boolean abort() {
    Ongoing begun;
    synchronized (this) {
      aborted = true;
      begun = call;
    }
    if (begun != null) {
      begun.abort();
    }
    return begun != null;
  }
}
