package io.scheduleddb.spring;

import io.scheduleddb.client.transaction.DirectSend;
import java.lang.StackWalker.StackFrame;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Warns once about each kind of request that bypasses an open read-write transaction. */
final class DirectSendWarnings implements TransactionExecutionListener {
  private static final Log LOG = LogFactory.getLog(DirectSendWarnings.class);
  private static final Pattern LIBRARY_CLASS =
      Pattern.compile("(java|io\\.scheduleddb\\.(client|outbox|spring))\\..*");

  private final Set<DirectSend> warned = ConcurrentHashMap.newKeySet();

  @Override
  public void afterBegin(TransactionExecution transaction, @Nullable Throwable failure) {
    if (failure == null
        && transaction.isNewTransaction()
        && !transaction.isReadOnly()
        && TransactionSynchronizationManager.isSynchronizationActive()) {
      var observation = new Observation();
      TransactionSynchronizationManager.registerSynchronization(observation);
      observation.resume();
    }
  }

  private void warnOnce(DirectSend kind) {
    if (warned.contains(kind)) {
      return;
    }
    List<StackFrame> frames = StackWalker.getInstance().walk(Stream::toList);
    for (StackFrame frame : frames) {
      if (kind == DirectSend.JOB && sendsOwnJobs(frame.getClassName())) {
        return;
      }
      if (!LIBRARY_CLASS.matcher(frame.getClassName()).matches()) {
        if (warned.add(kind)) {
          LOG.warn(frame + " " + message(kind) + ". This is logged only once");
        }
        return;
      }
    }
  }

  /** Committed rows and declared jobs don't depend on the transaction of the sending thread. */
  private static boolean sendsOwnJobs(String className) {
    return className.startsWith("io.scheduleddb.outbox.")
        || className.equals(SyncRound.class.getName());
  }

  private static String message(DirectSend kind) {
    return switch (kind) {
      case JOB ->
          "creates, replaces or cancels a job directly inside a transaction. The job can run before"
              + " the commit, and a rollback doesn't undo the call. Use ScheduledDbJobs with"
              + " scheduled-db.outbox.enabled=true, or make the call after the commit";
      case EVENT ->
          "sends an event inside a transaction. It is delivered at once, even if the transaction"
              + " rolls back. Send it after the commit, or from a job that you enqueue through the"
              + " outbox";
    };
  }

  /**
   * Observes the thread while one transaction is open. It ends before the application's
   * after-commit callbacks, in which Spring still reports the transaction as active.
   */
  private final class Observation implements TransactionSynchronization {
    private boolean hasEnded;

    @Override
    public int getOrder() {
      return HIGHEST_PRECEDENCE;
    }

    @Override
    public void suspend() {
      DirectSend.stopObserving();
    }

    @Override
    public void resume() {
      if (!hasEnded) {
        DirectSend.observe(DirectSendWarnings.this::warnOnce);
      }
    }

    @Override
    public void afterCommit() {
      afterCompletion(STATUS_COMMITTED);
    }

    @Override
    public void afterCompletion(int status) {
      hasEnded = true;
      DirectSend.stopObserving();
    }
  }
}
