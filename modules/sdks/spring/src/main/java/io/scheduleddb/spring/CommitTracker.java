package io.scheduleddb.spring;

import java.lang.ref.WeakReference;
import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.core.Ordered;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Tracks whether a data source's current transaction has ended. While Spring runs {@code
 * afterCommit} callbacks and transactional event listeners, it reports the transaction as active
 * and even lets methods join it, although nothing will commit their writes.
 */
final class CommitTracker implements TransactionExecutionListener {
  private final DataSource dataSource;

  /** The marker for each connection holder that a transaction has bound to its thread. */
  private final Map<Object, Marker> markers = Collections.synchronizedMap(new WeakHashMap<>());

  /** Runs before the application's callbacks. */
  private static final class Marker implements TransactionSynchronization {
    /** Weak, because the transaction refers to its connection holder. */
    private final WeakReference<TransactionExecution> transaction;

    private boolean hasEnded;

    Marker(TransactionExecution transaction) {
      this.transaction = new WeakReference<>(transaction);
    }

    boolean isCurrent() {
      TransactionExecution owner = transaction.get();
      return owner != null && !owner.isCompleted();
    }

    @Override
    public int getOrder() {
      return Ordered.HIGHEST_PRECEDENCE;
    }

    @Override
    public void afterCommit() {
      hasEnded = true;
    }

    @Override
    public void afterCompletion(int status) {
      hasEnded = true;
    }
  }

  CommitTracker(DataSource dataSource) {
    this.dataSource = dataSource;
  }

  @Override
  public void afterBegin(TransactionExecution transaction, @Nullable Throwable failure) {
    Object holder = TransactionSynchronizationManager.getResource(dataSource);
    // A holder that has a marker belongs to an outer transaction.
    if (failure == null
        && holder != null
        && marker() == null
        && TransactionSynchronizationManager.isSynchronizationActive()) {
      Marker marker = new Marker(transaction);
      markers.put(holder, marker);
      TransactionSynchronizationManager.registerSynchronization(marker);
    }
  }

  boolean hasEnded() {
    Marker marker = marker();
    return marker != null
        ? marker.hasEnded
        : TransactionSynchronizationManager.isActualTransactionActive()
            && !TransactionSynchronizationManager.isSynchronizationActive();
  }

  private @Nullable Marker marker() {
    Marker marker = markers.get(TransactionSynchronizationManager.getResource(dataSource));
    return marker != null && marker.isCurrent() ? marker : null;
  }
}
