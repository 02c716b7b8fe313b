package io.scheduleddb.spring;

import io.scheduleddb.client.JobContext;
import io.scheduleddb.client.StepAction;
import java.lang.reflect.Type;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.DefaultTransactionDefinition;

/**
 * Runs a step of a resumable job in a transaction of the default manager. The step is stored after
 * the commit, and any exception rolls it back. Inject this bean, which is immutable.
 *
 * <pre>{@code
 * long entry = transactional.step(job, "book", Long.class, () -> ledger.book(order));
 * }</pre>
 *
 * <p>With {@code scheduled-db.steps.exactly-once=true}, the transaction also records the step's
 * value, so a crash after the commit doesn't repeat its writes.
 */
public final class TransactionalSteps {
  private final StepRunner runner;
  private final TransactionDefinition definition;

  TransactionalSteps(StepRunner runner, TransactionDefinition definition) {
    this.runner = runner;
    this.definition = definition;
  }

  /**
   * Returns a copy whose steps have this isolation level, timeout and read-only flag. With the
   * propagation {@code NOT_SUPPORTED} or {@code NEVER}, they have no transaction, whatever {@code
   * scheduled-db.steps.transactional} specifies.
   *
   * @throws IllegalArgumentException if the propagation is {@code SUPPORTS} or {@code MANDATORY}
   */
  public TransactionalSteps with(TransactionDefinition definition) {
    int propagation = definition.getPropagationBehavior();
    if (propagation == TransactionDefinition.PROPAGATION_SUPPORTS
        || propagation == TransactionDefinition.PROPAGATION_MANDATORY) {
      throw new IllegalArgumentException(
          "the step's propagation is %s, but there is no transaction to join; expected REQUIRED or NOT_SUPPORTED"
              .formatted(
                  propagation == TransactionDefinition.PROPAGATION_SUPPORTS
                      ? "SUPPORTS"
                      : "MANDATORY"));
    }
    return new TransactionalSteps(runner, new DefaultTransactionDefinition(definition));
  }

  /**
   * Runs {@code work} unless the step is stored, like {@link JobContext#step(String, Class,
   * Callable)}.
   *
   * @throws Exception if the work throws, its transaction fails, or the handler is stopped
   */
  public <T> T step(JobContext job, String name, Class<T> type, Callable<? extends T> work)
      throws Exception {
    return step(job, name, (Type) type, work);
  }

  /**
   * Runs a step whose value has a generic type, such as {@code List<Order>}.
   *
   * @throws Exception if the work throws, its transaction fails, or the handler is stopped
   */
  @SuppressWarnings({"unchecked", "NullAway"}) // The value is null only if the work returns null.
  public <T> T step(JobContext job, String name, Type type, Callable<? extends T> work)
      throws Exception {
    return (T) runner.run(job, new StepRunner.Call(name, type, work, StepAction::run), definition);
  }

  /**
   * Runs a step that has no value.
   *
   * @throws Exception if the work throws, its transaction fails, or the handler is stopped
   */
  public void step(JobContext job, String name, StepAction work) throws Exception {
    Callable<@Nullable Object> withoutValue =
        () -> {
          work.run();
          return null;
        };
    runner.run(
        job, new StepRunner.Call(name, Object.class, withoutValue, StepAction::run), definition);
  }
}
