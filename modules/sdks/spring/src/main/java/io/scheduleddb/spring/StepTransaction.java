package io.scheduleddb.spring;

import io.scheduleddb.client.JobFailedException;
import io.scheduleddb.client.StepAction;
import io.scheduleddb.client.StepScope;
import io.scheduleddb.client.transaction.UncountedFailure;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.support.DefaultTransactionDefinition;
import org.springframework.transaction.support.ResourceTransactionManager;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Runs one step in its own transaction, so that it is stored only after its work has committed. */
final class StepTransaction implements StepScope, TransactionSynchronization {
  private final PlatformTransactionManager manager;
  private final String name;
  private final DefaultTransactionDefinition definition;
  private final StepIsolation isolation;
  private final StepGuard guard;
  private boolean isCommitted;
  private @Nullable RuntimeException callbackFailure;

  StepTransaction(
      PlatformTransactionManager manager,
      String name,
      TransactionDefinition definition,
      StepIsolation isolation,
      StepGuard guard) {
    this.definition = new DefaultTransactionDefinition(definition);
    this.definition.setName("step " + name);
    this.isolation = isolation;
    this.guard = guard;
    this.manager = manager;
    this.name = name;
  }

  /**
   * Throws if a transaction is open. Its rollback, which every wait causes, would undo work that
   * counts as done.
   */
  static void requireNone(String call) {
    // The attempt also knows the transactions that are suspended.
    MethodAttempt attempt = MethodAttempt.current();
    if (TransactionSynchronizationManager.isActualTransactionActive()
        || (attempt != null && !attempt.transactions().isEmpty())) {
      throw misuse(
          call
              + " was called inside a transaction; call it outside @Transactional methods and transactional steps, because a rollback would undo work that counts as done");
    }
  }

  /** Returns a permanent failure that no {@code tryStep} takes for a failure of its work. */
  static JobFailedException misuse(String message) {
    return UncountedFailure.mark(JobFailedException.permanent(message));
  }

  @Override
  public void run(StepAction work) throws Exception {
    run(work, () -> {});
  }

  /** Runs the work and then {@code last}, which is skipped if the transaction can't commit. */
  void run(StepAction work, Runnable last) throws Exception {
    TransactionStatus status = isolation.begin(manager, definition);
    try {
      if (TransactionSynchronizationManager.isSynchronizationActive()) {
        TransactionSynchronizationManager.registerSynchronization(this);
      }
      guard.run(work);
      requireCommittable(status);
      last.run();
    } catch (Throwable e) {
      rollBack(manager, status, e);
      throw e;
    }
    try {
      manager.commit(status);
    } catch (RuntimeException e) {
      if (!isCommitted) {
        throw e;
      }
      callbackFailure = e;
    }
  }

  /** Rolls back without hiding the failure that caused it. */
  static void rollBack(
      PlatformTransactionManager manager, TransactionStatus status, Throwable cause) {
    try {
      manager.rollback(status);
    } catch (RuntimeException alsoFailed) {
      cause.addSuppressed(alsoFailed);
    }
  }

  /**
   * Returns false for a manager such as that of JTA, which enlists any connection on its first use.
   */
  boolean isLocal() {
    return manager instanceof ResourceTransactionManager;
  }

  private void requireCommittable(TransactionStatus status) {
    try {
      if (HandlerTransactionListener.HAS_JDBC) {
        for (TransactionConnection connection : TransactionConnection.bound()) {
          connection.requireNotAborted();
        }
      }
    } catch (SQLException e) {
      throw new UnexpectedRollbackException(
          "the step \"" + name + "\" was rolled back, because one of its statements failed", e);
    }
    if (status.isRollbackOnly()) {
      throw new UnexpectedRollbackException(
          "the step \"" + name + "\" was rolled back, because its transaction is rollback-only");
    }
  }

  /**
   * Throws the failure of an after-commit callback. It had to wait until the committed step was
   * stored.
   */
  void throwIfCallbackFailed() {
    if (callbackFailure != null) {
      throw callbackFailure;
    }
  }

  @Override
  public int getOrder() {
    return HIGHEST_PRECEDENCE;
  }

  @Override
  public void afterCommit() {
    isCommitted = true;
  }
}
