package io.scheduleddb.spring;

import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.core.Ordered;
import org.springframework.core.PriorityOrdered;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.support.ResourceTransactionManager;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Tracks whether a data source's current transaction has ended. It joins each transaction manager
 * as that is created, because creating them all for the outbox could cause a cycle. While Spring
 * runs {@code afterCommit} callbacks and transactional event listeners, it reports the transaction
 * as active and even lets methods join it, although nothing will commit their writes.
 */
final class CommitTracker
    implements TransactionExecutionListener, BeanPostProcessor, PriorityOrdered {
  private volatile boolean hasGlobalTransactions;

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

  @Override
  public int getOrder() {
    return LOWEST_PRECEDENCE;
  }

  @Override
  public Object postProcessBeforeInitialization(Object bean, String name) {
    if (bean instanceof PlatformTransactionManager manager) {
      observe(manager);
    }
    return bean;
  }

  /** Has a manager report its transactions, so that no row is written to one that has ended. */
  synchronized void observe(PlatformTransactionManager manager) {
    hasGlobalTransactions |= !(manager instanceof ResourceTransactionManager);
    if (manager instanceof ConfigurableTransactionManager configurable
        && !configurable.getTransactionExecutionListeners().contains(this)) {
      List<TransactionExecutionListener> listeners =
          new ArrayList<>(configurable.getTransactionExecutionListeners());
      listeners.add(this);
      configurable.setTransactionExecutionListeners(listeners);
    }
  }

  /**
   * Returns whether a manager, such as that of JTA, may enlist connections without Spring's
   * knowledge.
   */
  boolean hasGlobalTransactions() {
    return hasGlobalTransactions;
  }

  @Override
  public void afterBegin(TransactionExecution transaction, @Nullable Throwable failure) {
    if (failure != null || !TransactionSynchronizationManager.isSynchronizationActive()) {
      return;
    }
    for (Object holder : TransactionSynchronizationManager.getResourceMap().values()) {
      // A holder that has a marker belongs to an outer transaction.
      if (holder instanceof ConnectionHolder && marker(holder) == null) {
        Marker marker = new Marker(transaction);
        markers.put(holder, marker);
        TransactionSynchronizationManager.registerSynchronization(marker);
      }
    }
  }

  /** Returns whether any thread has a transaction. */
  boolean isAnyOpen() {
    synchronized (markers) {
      return markers.values().stream().anyMatch(Marker::isCurrent);
    }
  }

  boolean hasEnded(DataSource dataSource) {
    Marker marker = marker(TransactionSynchronizationManager.getResource(dataSource));
    return marker != null
        ? marker.hasEnded
        : TransactionSynchronizationManager.isActualTransactionActive()
            && !TransactionSynchronizationManager.isSynchronizationActive();
  }

  private @Nullable Marker marker(@Nullable Object holder) {
    Marker marker = markers.get(holder);
    return marker != null && marker.isCurrent() ? marker : null;
  }
}
