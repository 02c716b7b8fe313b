package io.scheduleddb.spring;

import io.scheduleddb.client.JobContext;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Holds back a checkpoint that is saved in a transaction until that transaction has committed.
 * Otherwise a retry would resume after work that was rolled back.
 */
final class TransactionalCheckpoints {
  private final JobContext job;
  private final AtomicLong count = new AtomicLong();

  /** The number of the newest checkpoint that the worker has. Guarded by this. */
  private long published;

  private record Checkpoint(long number, String json, Runnable save) {}

  TransactionalCheckpoints(JobContext job) {
    this.job = job;
  }

  /** Validates at once, because after the commit an error could no longer roll the work back. */
  void save(String json) {
    Checkpoint checkpoint =
        new Checkpoint(count.incrementAndGet(), json, job.prepareCheckpointJson(json));
    if (!TransactionSynchronizationManager.isSynchronizationActive()
        || !TransactionSynchronizationManager.isActualTransactionActive()
        || TransactionSynchronizationManager.isCurrentTransactionReadOnly()) {
      publish(checkpoint);
      return;
    }
    Pending pending = (Pending) TransactionSynchronizationManager.getResource(this);
    if (pending == null) {
      pending = new Pending();
      TransactionSynchronizationManager.registerSynchronization(pending);
      pending.resume();
    }
    pending.latest = checkpoint;
  }

  /** Returns the current transaction's checkpoint, unless a newer one has been committed. */
  synchronized Optional<String> uncommitted() {
    return Optional.ofNullable((Pending) TransactionSynchronizationManager.getResource(this))
        .map(pending -> pending.latest)
        .filter(checkpoint -> checkpoint.number > published)
        .map(Checkpoint::json);
  }

  /** An outer transaction commits after an inner one, whose checkpoint may be newer. */
  private synchronized void publish(Checkpoint checkpoint) {
    if (checkpoint.number > published) {
      checkpoint.save.run();
      published = checkpoint.number;
    }
  }

  /** The checkpoint of one transaction. Confined to that transaction's thread. */
  private final class Pending implements TransactionSynchronization {
    /** The keys are weak, because Spring doesn't report that a savepoint is released. */
    private final Map<Object, @Nullable Checkpoint> atSavepoints = new WeakHashMap<>();

    private @Nullable Checkpoint latest;

    /** Completes before any listener that may begin the next transaction. */
    @Override
    public int getOrder() {
      return HIGHEST_PRECEDENCE;
    }

    @Override
    public void suspend() {
      TransactionSynchronizationManager.unbindResourceIfPossible(TransactionalCheckpoints.this);
    }

    @Override
    public void resume() {
      TransactionSynchronizationManager.bindResource(TransactionalCheckpoints.this, this);
    }

    @Override
    public void savepoint(Object savepoint) {
      atSavepoints.put(savepoint, latest);
    }

    @Override
    public void savepointRollback(Object savepoint) {
      latest = atSavepoints.get(savepoint);
    }

    /** Doesn't wait for the application's callbacks, which can outlast the lease. */
    @Override
    public void afterCommit() {
      if (latest != null) {
        publish(latest);
      }
    }

    @Override
    public void afterCompletion(int status) {
      suspend();
      if (status == STATUS_COMMITTED) {
        afterCommit();
      }
    }
  }
}
