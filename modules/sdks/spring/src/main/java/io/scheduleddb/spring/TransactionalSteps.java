package io.scheduleddb.spring;

import io.scheduleddb.client.JobContext;
import io.scheduleddb.client.StepAction;
import java.lang.reflect.Type;
import java.time.Duration;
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
  private static final Duration FIRST_BACKOFF = Duration.ofSeconds(1);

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
   * @throws Exception if the failure of the work or its transaction is final
   */
  public <T> T step(JobContext job, String name, Class<T> type, Callable<? extends T> work)
      throws Exception {
    return step(job, name, (Type) type, work);
  }

  /**
   * Runs a step whose value has a generic type, such as {@code List<Order>}.
   *
   * @throws Exception if the failure of the work or its transaction is final
   */
  @SuppressWarnings({"unchecked", "NullAway"}) // The value is null only if the work returns null.
  public <T> T step(JobContext job, String name, Type type, Callable<? extends T> work)
      throws Exception {
    return (T) runner.run(job, new StepRunner.Call(name, type, work, StepAction::run), definition);
  }

  /**
   * Runs a step that has no value.
   *
   * @throws Exception if the failure of the work or its transaction is final
   */
  public void step(JobContext job, String name, StepAction work) throws Exception {
    runner.run(
        job,
        new StepRunner.Call(name, Object.class, withoutValue(work), StepAction::run),
        definition);
  }

  /**
   * Runs a step with its own retries, like {@link JobContext#tryStep(String, Class, int,
   * Callable)}. Each try has its own transaction, and also fails if that can't commit.
   *
   * @throws Exception if the last try has failed
   */
  public <T> T tryStep(
      JobContext job, String name, Class<T> type, int attempts, Callable<? extends T> work)
      throws Exception {
    return tryStep(job, name, type, attempts, FIRST_BACKOFF, work);
  }

  /**
   * Tries a step that has another first backoff, or whose value has a generic type.
   *
   * @throws Exception if the last try has failed
   */
  @SuppressWarnings({"unchecked", "NullAway"}) // The value is null only if the work returns null.
  public <T> T tryStep(
      JobContext job,
      String name,
      Type type,
      int attempts,
      Duration backoff,
      Callable<? extends T> work)
      throws Exception {
    var retry = new StepRunner.Retry(attempts, backoff);
    return (T)
        runner.run(job, new StepRunner.Call(name, type, work, StepAction::run, retry), definition);
  }

  /**
   * Tries a step that has no value.
   *
   * @throws Exception if the last try has failed
   */
  public void tryStep(JobContext job, String name, int attempts, StepAction work) throws Exception {
    var retry = new StepRunner.Retry(attempts, FIRST_BACKOFF);
    runner.run(
        job,
        new StepRunner.Call(name, Object.class, withoutValue(work), StepAction::run, retry),
        definition);
  }

  private static Callable<@Nullable Object> withoutValue(StepAction work) {
    return () -> {
      work.run();
      return null;
    };
  }
}
