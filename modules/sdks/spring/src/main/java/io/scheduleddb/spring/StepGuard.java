package io.scheduleddb.spring;

import io.scheduleddb.client.JobFailedException;
import io.scheduleddb.client.StepAction;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.annotation.BeanFactoryAnnotationUtils;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.interceptor.TransactionAttribute;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/**
 * Watches the code in a step's transaction for settings that Spring would silently ignore. Those
 * that would corrupt data fail the step, even if its code catches the exception. Confined to the
 * step's thread.
 */
final class StepGuard implements TransactionSynchronization {
  private static final ThreadLocal<StepGuard> CURRENT = new ThreadLocal<>();

  private static final Map<Integer, String> LEVELS =
      Map.of(
          TransactionDefinition.ISOLATION_READ_UNCOMMITTED, "READ_UNCOMMITTED",
          TransactionDefinition.ISOLATION_READ_COMMITTED, "READ_COMMITTED",
          TransactionDefinition.ISOLATION_REPEATABLE_READ, "REPEATABLE_READ",
          TransactionDefinition.ISOLATION_SERIALIZABLE, "SERIALIZABLE");

  private static final Set<Integer> JOINING =
      Set.of(
          TransactionDefinition.PROPAGATION_REQUIRED,
          TransactionDefinition.PROPAGATION_SUPPORTS,
          TransactionDefinition.PROPAGATION_MANDATORY,
          TransactionDefinition.PROPAGATION_NESTED);

  private final String step;
  private final PlatformTransactionManager manager;
  private final BeanFactory beans;
  private final Consumer<String> warning;
  private List<RoutingWatch> routes = List.of();
  private boolean isSuspended;
  private int isolation = TransactionDefinition.ISOLATION_DEFAULT;
  private @Nullable JobFailedException violation;

  StepGuard(
      String step,
      PlatformTransactionManager manager,
      BeanFactory beans,
      Consumer<String> warning) {
    this.step = step;
    this.manager = manager;
    this.beans = beans;
    this.warning = warning;
  }

  /** Runs the work of the step, whose transaction has begun. */
  void run(StepAction work) throws Exception {
    if (TransactionSynchronizationManager.isSynchronizationActive()) {
      TransactionSynchronizationManager.registerSynchronization(this);
    }
    routes = HandlerTransactionListener.HAS_JDBC ? RoutingWatch.install() : List.of();
    CURRENT.set(this);
    try {
      work.run();
    } catch (Exception e) {
      // A statement in the wrong database may have caused it.
      requireNoViolation();
      throw e;
    } finally {
      CURRENT.remove();
      routes.forEach(RoutingWatch::uninstall);
    }
    requireNoViolation();
  }

  private void requireNoViolation() {
    if (violation != null) {
      throw violation;
    }
    if (routes.stream().anyMatch(RoutingWatch::hasChanged)) {
      throw StepTransaction.misuse(
          "the step \"%s\" was rolled back, because it changed the routing key of the DataSource after its transaction had connected; choose the key before the step, or use job.step with scheduled-db.steps.transactional=false"
              .formatted(step));
    }
  }

  /** Checks a {@code @Transactional} method that is about to be called on this thread. */
  static void check(TransactionAttribute declared, Method method, @Nullable Class<?> type) {
    StepGuard guard = CURRENT.get();
    if (guard != null && guard.isJoinedBy(declared)) {
      guard.check(declared, ClassUtils.getQualifiedMethodName(method, type));
    }
  }

  /**
   * Checks only the isolation level of a transaction that this thread is about to begin or join.
   */
  static void checkIsolation(
      TransactionDefinition declared, Supplier<@Nullable Object> manager, String subject) {
    StepGuard guard = CURRENT.get();
    if (guard != null && guard.mayBeJoinedBy(declared) && guard.sharesTransactions(manager.get())) {
      guard.requireIsolation(declared.getIsolationLevel(), subject);
    }
  }

  /** Checks the isolation level of a definition that is joining this thread's transaction. */
  static void checkJoined(TransactionDefinition declared) {
    StepGuard guard = CURRENT.get();
    if (guard != null && guard.mayBeJoinedBy(declared)) {
      guard.requireIsolation(
          declared.getIsolationLevel(),
          Objects.requireNonNullElse(
              declared.getName(), "a TransactionTemplate or TransactionDefinition"));
    }
  }

  private boolean sharesTransactions(@Nullable Object other) {
    Object resource = JoinWatch.resourceOf(manager);
    return manager.equals(other)
        || (resource != null && resource.equals(JoinWatch.resourceOf(other)));
  }

  private boolean mayBeJoinedBy(TransactionDefinition declared) {
    return !isSuspended && JOINING.contains(declared.getPropagationBehavior());
  }

  private boolean isJoinedBy(TransactionAttribute declared) {
    String qualifier = declared.getQualifier();
    return mayBeJoinedBy(declared)
        && (qualifier == null
            || qualifier.isEmpty()
            || manager.equals(
                BeanFactoryAnnotationUtils.qualifiedBeanOfType(
                    beans, TransactionManager.class, qualifier)));
  }

  static String levelName(int level) {
    return LEVELS.getOrDefault(level, String.valueOf(level));
  }

  private void requireIsolation(int level, String subject) {
    if (level != TransactionDefinition.ISOLATION_DEFAULT && level > isolation()) {
      violation =
          StepTransaction.misuse(
              "%s needs the isolation level %s, but would join the transaction of the step \"%s\" at %s; give the step that level with TransactionalSteps, or use job.step with scheduled-db.steps.transactional=false"
                  .formatted(subject, levelName(level), step, levelName(isolation())));
      throw violation;
    }
  }

  private void check(TransactionAttribute declared, String method) {
    requireIsolation(declared.getIsolationLevel(), method);
    if (declared.isReadOnly()) {
      warnIgnored("readOnly", method);
    }
    if (declared.getTimeout() != TransactionDefinition.TIMEOUT_DEFAULT) {
      warnIgnored("timeout", method);
    }
  }

  private void warnIgnored(String attribute, String method) {
    warning.accept(
        "The attribute %s of %s is ignored, because the method joins a step's transaction; set scheduled-db.steps.transactional=false to apply it"
            .formatted(attribute, method));
  }

  /** Returns the transaction's level. Without a connection, it assumes READ_COMMITTED. */
  private int isolation() {
    if (isolation == TransactionDefinition.ISOLATION_DEFAULT) {
      Integer chosen = TransactionSynchronizationManager.getCurrentTransactionIsolationLevel();
      isolation =
          chosen != null
              ? chosen
              : (HandlerTransactionListener.HAS_JDBC
                      ? TransactionConnection.weakestIsolation()
                      : OptionalInt.empty())
                  .orElse(TransactionDefinition.ISOLATION_READ_COMMITTED);
    }
    return isolation;
  }

  @Override
  public void suspend() {
    isSuspended = true;
    routes.forEach(RoutingWatch::suspend);
  }

  @Override
  public void resume() {
    isSuspended = false;
    routes.forEach(RoutingWatch::resume);
  }
}
