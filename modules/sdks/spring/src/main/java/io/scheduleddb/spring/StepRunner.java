package io.scheduleddb.spring;

import io.scheduleddb.client.JobContext;
import io.scheduleddb.client.StepAction;
import io.scheduleddb.client.StepScope;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.DefaultTransactionDefinition;

/** Decides whether a step has a transaction, and runs it. */
final class StepRunner {
  private static final Log LOG = LogFactory.getLog(StepRunner.class);
  private static final int MAX_WARNINGS = 100;

  private static final TransactionDefinition PLAIN =
      new DefaultTransactionDefinition(TransactionDefinition.PROPAGATION_NOT_SUPPORTED);

  private final Supplier<Optional<PlatformTransactionManager>> manager;
  private final Supplier<Optional<StepRecordTable>> records;
  private final BeanFactory beans;
  private final @Nullable Boolean isTransactional;
  private final Set<String> warnings = ConcurrentHashMap.newKeySet();
  private final StepIsolation isolation = new StepIsolation(this::warnOnce);

  /**
   * The arguments of {@link JobContext#step} or {@link JobContext#tryStep}. The latter enters the
   * scope once for each try, and stores a failure after leaving it.
   */
  record Call(String name, Type type, Callable<?> work, StepScope scope, @Nullable Retry retry) {
    Call(String name, Type type, Callable<?> work, StepScope scope) {
      this(name, type, work, scope, null);
    }

    private @Nullable Object passTo(JobContext job, Callable<?> wrapped, StepScope chosen)
        throws Exception {
      return retry == null
          ? job.step(name, type, wrapped, chosen)
          : job.tryStep(name, type, retry.attempts, retry.backoff, wrapped, chosen);
    }
  }

  /** The options of {@link JobContext#tryStep}. */
  record Retry(int attempts, Duration backoff) {}

  /** Marks the scope of a step whose transaction has been chosen. */
  private record Chosen(StepScope scope) implements StepScope {
    @Override
    public void run(StepAction work) throws Exception {
      scope.run(work);
    }
  }

  /** Takes suppliers, because an entity listener, which the manager depends on, may inject this. */
  StepRunner(
      Supplier<Optional<PlatformTransactionManager>> manager,
      Supplier<Optional<StepRecordTable>> records,
      BeanFactory beans,
      @Nullable Boolean isTransactional) {
    this.manager = manager;
    this.records = records;
    this.beans = beans;
    this.isTransactional = isTransactional;
  }

  /** Throws if the properties ask for transactions that no manager can provide. */
  void check() {
    if (Boolean.TRUE.equals(isTransactional) || records.get().isPresent()) {
      requireManager();
    }
  }

  private PlatformTransactionManager requireManager() {
    return manager
        .get()
        .orElseThrow(() ->
            new IllegalStateException(
                "transactional steps need a PlatformTransactionManager, but there is none, or none of several is primary"));
  }

  /**
   * Runs a step as {@code scheduled-db.steps.transactional} specifies, unless it has its own
   * definition.
   */
  @Nullable Object run(JobContext job, Call call) throws Exception {
    if (call.scope() instanceof Chosen) {
      return call.passTo(job, call.work(), call.scope());
    }
    if (Boolean.FALSE.equals(isTransactional) || manager.get().isEmpty()) {
      return run(job, call, PLAIN);
    }
    if (isTransactional != null) {
      return run(job, call, TransactionDefinition.withDefaults());
    }
    warnOnce(
        "Every step runs in a transaction, which holds a connection and overrides the settings of"
            + " the transactions inside it. The readOnly and timeout of a TransactionTemplate or a"
            + " repository are ignored without further notice. So is the isolation level of a"
            + " template that a method creates or changes, if its propagation is NESTED or its"
            + " manager is not a bean of one of Spring's JDBC or JPA classes."
            + " Set scheduled-db.steps.transactional to false, and use"
            + " TransactionalSteps where a step needs one, or set it to true to keep this behavior."
            + " Before you set it to false, check the existing steps: one that changes a JPA entity"
            + " without saving it would silently lose that change");
    return inTransaction(job, call, TransactionDefinition.withDefaults(), this::warnOnce);
  }

  @Nullable Object run(JobContext job, Call call, TransactionDefinition definition)
      throws Exception {
    int propagation = definition.getPropagationBehavior();
    if (propagation != TransactionDefinition.PROPAGATION_NOT_SUPPORTED
        && propagation != TransactionDefinition.PROPAGATION_NEVER) {
      return inTransaction(job, call, definition, LOG::debug);
    }
    return call.passTo(
        job,
        call.work(),
        new Chosen(work ->
            call.scope()
                .run(() -> {
                  work.run();
                  // The work may have caught the exception with which a stop rolled its transaction
                  // back.
                  MethodAttempt attempt = MethodAttempt.current();
                  if (attempt != null && attempt.isRolledBack()) {
                    job.throwIfStopped();
                  }
                })));
  }

  private @Nullable Object inTransaction(
      JobContext job, Call call, TransactionDefinition definition, Consumer<String> warning)
      throws Exception {
    PlatformTransactionManager chosen = requireManager();
    var transaction =
        new StepTransaction(
            chosen,
            call.name(),
            definition,
            isolation,
            new StepGuard(call.name(), chosen, beans, warning));
    Callable<?> work = call.work();
    StepScope scope = transaction;
    StepRecordTable table = definition.isReadOnly() ? null : records.get().orElse(null);
    if (table != null) {
      RecordedStep recorded = new RecordedStep(table, job, call, transaction);
      work = recorded;
      scope = recorded;
    }
    StepScope inner = scope;
    Object value =
        call.passTo(job, work, new Chosen(action -> call.scope().run(() -> inner.run(action))));
    transaction.throwIfCallbackFailed();
    return value;
  }

  private void warnOnce(String message) {
    if (warnings.size() < MAX_WARNINGS && warnings.add(message)) {
      LOG.warn(message);
    }
  }
}
