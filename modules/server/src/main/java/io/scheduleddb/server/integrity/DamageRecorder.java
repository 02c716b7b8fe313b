package io.scheduleddb.server.integrity;

import io.scheduleddb.api.Event;
import io.scheduleddb.api.FailStop;
import io.scheduleddb.api.log.DamagedReplicaException;
import io.scheduleddb.api.store.StorageException;
import io.scheduleddb.server.data.Quarantine;
import java.io.IOException;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// If a fatal failure is caused by damaged data, records the damage before the process exits, so
/// that the next start rebuilds the node instead of serving that data again. Thread-safe.
public final class DamageRecorder implements FailStop {
  private final Quarantine quarantine;
  private final FailStop exit;

  /// Keeps a second failure from ending the process while the first is being recorded.
  private final ReentrantLock lock = new ReentrantLock();

  public DamageRecorder(Quarantine quarantine, FailStop exit) {
    this.quarantine = quarantine;
    this.exit = exit;
  }

  /// Returns a description of the damage that caused `failure`, or null if the failure has another
  /// cause, such as a full disk.
  public static @Nullable String finding(Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof DamagedReplicaException
          || cause instanceof StorageException storage && storage.isCorrupt()) {
        return String.valueOf(cause.getMessage()).replaceAll("\\p{Cntrl}+", " ");
      }
    }
    return null;
  }

  @Override
  public void fail(String what, Throwable cause) {
    lock.lock();
    try {
      String finding = finding(cause);
      exit.fail(what, finding == null ? cause : record(finding));
    } finally {
      lock.unlock();
    }
  }

  private IllegalStateException record(String finding) {
    Event.of("data-damaged").with("reason", finding).warn("this node's data failed a check");
    try {
      quarantine.recordDamage(finding);
      return new IllegalStateException(
          finding
              + ". Start this node again: it rebuilds itself from the other nodes, or explains how"
              + " to recover if it can't");
    } catch (IOException e) {
      return new IllegalStateException(
          "%s. This could not be recorded (%s): move the contents of DATA_DIR %s elsewhere before you start this node again"
              .formatted(finding, e, quarantine.directory()));
    }
  }
}
