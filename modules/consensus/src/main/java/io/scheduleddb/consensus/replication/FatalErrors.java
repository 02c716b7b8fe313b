package io.scheduleddb.consensus.replication;

import io.scheduleddb.api.FailStop;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// Ends the process on the first unrecoverable error, unless the node is already shutting down.
/// Ratis itself doesn't exit: after one failed sync it keeps running but does nothing. Thread-safe.
public final class FatalErrors {
  private final FailStop failStop;
  private final AtomicReference<@Nullable String> first = new AtomicReference<>();
  private volatile boolean stopping;

  public FatalErrors(FailStop failStop) {
    this.failStop = failStop;
  }

  /// Ignores all later errors, because the node is shutting down.
  public void stopping() {
    stopping = true;
  }

  public void fail(String what, Throwable cause) {
    if (!stopping && first.compareAndSet(null, what)) {
      failStop.fail(what, cause);
    }
  }

  /// Returns the description of the first error, or null if there was none.
  public @Nullable String first() {
    return first.get();
  }
}
