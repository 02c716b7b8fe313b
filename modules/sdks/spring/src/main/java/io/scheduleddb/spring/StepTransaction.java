package io.scheduleddb.spring;

import io.scheduleddb.client.JobFailedException;
import io.scheduleddb.client.StepAction;
import io.scheduleddb.client.StepScope;
import java.sql.SQLException;
import java.util.function.Consumer;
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
  private final StepGuard guard;
  private final Consumer<String> warning;
  private boolean isCommitted;
  private @Nullable RuntimeException callbackFailure;

  StepTransaction(
      PlatformTransactionManager manager,
      String name,
      TransactionDefinition definition,
      StepGuard guard,
      Consumer<String> warning) {
    this.definition = new DefaultTransactionDefinition(definition);
    this.definition.setName("step " + name);
    this.guard = guard;
    this.manager = manager;
    this.name = name;
    this.warning = warning;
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
      throw JobFailedException.permanent(
          call
              + " was called inside a transaction; call it outside @Transactional methods and transactional steps, because a rollback would undo work that counts as done");
    }
  }

  @Override
  public void run(StepAction work) throws Exception {
    run(work, () -> {});
  }

  /** Runs the work and then {@code last}, which is skipped if the transaction can't commit. */
  void run(StepAction work, Runnable last) throws Exception {
    TransactionStatus status = manager.getTransaction(definition);
    try {
      if (TransactionSynchronizationManager.isSynchronizationActive()) {
        TransactionSynchronizationManager.registerSynchronization(this);
      }
      correctIsolation();
      guard.run(work);
      requireCommittable(status);
      last.run();
    } catch (Throwable e) {
      try {
        manager.rollback(status);
      } catch (RuntimeException alsoFailed) {
        e.addSuppressed(alsoFailed);
      }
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

  /**
   * Returns false for a manager such as that of JTA, which enlists any connection on its first use.
   */
  boolean isLocal() {
    return manager instanceof ResourceTransactionManager;
  }

  private void correctIsolation() {
    String level = StepGuard.LEVELS.get(definition.getIsolationLevel());
    if (level == null || !HandlerTransactionListener.HAS_JDBC) {
      return;
    }
    for (TransactionConnection connection : TransactionConnection.bound()) {
      if (connection.correctIsolation(level.replace('_', ' '))) {
        warning.accept(
            "The isolation level %s didn't reach a step's transaction, probably because of transaction pooling in PgBouncer. Steps correct their own level, but the application's other transactions can run at the wrong one; use session pooling, or make the level the database's default"
                .formatted(level));
      }
    }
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
