package io.scheduleddb.sdk.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.zaxxer.hikari.HikariDataSource;
import io.scheduleddb.client.JobContext;
import io.scheduleddb.client.JobFailedException;
import io.scheduleddb.client.JobOutcomeException;
import io.scheduleddb.client.StepAction;
import io.scheduleddb.client.StepFailedException;
import io.scheduleddb.client.Task;
import io.scheduleddb.client.WorkHandler;
import io.scheduleddb.junit.ScheduledDbExtension;
import io.scheduleddb.spring.JobHandler;
import io.scheduleddb.spring.ScheduledDbAutoConfiguration;
import io.scheduleddb.spring.ScheduledDbJobs;
import io.scheduleddb.spring.TransactionalSteps;
import jakarta.persistence.EntityManagerFactory;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.config.RuntimeBeanReference;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.data.jpa.repository.config.EnableJpaRepositories;
import org.springframework.data.repository.Repository;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Isolation;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.DefaultTransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.StringUtils;

/// Runs steps in an application that hasn't set `scheduled-db.steps.transactional`, and whose data
/// source routes by tenant.
@Timeout(120)
@ExtendWith(OutputCaptureExtension.class)
class ImplicitStepsIT {
  @RegisterExtension static final ScheduledDbExtension NODE = StarterSuite.NODE;

  private static final ThreadLocal<String> TENANT = new ThreadLocal<>();

  private final AnnotationConfigApplicationContext context =
      new AnnotationConfigApplicationContext();
  private final HikariDataSource main = StarterSuite.pool("jdbc:h2:mem:main");
  private final HikariDataSource tenant = StarterSuite.pool("jdbc:h2:mem:tenant");
  private Accounts accounts;
  private JdbcTemplate jdbc;

  @EnableTransactionManagement
  static class Accounts {
    private volatile WorkHandler handler;

    void define(WorkHandler work) {
      handler = work;
    }

    @JobHandler(value = "run", maxAttempts = "1")
    void run(JobContext job) throws Exception {
      handler.handle(job);
    }

    @Transactional(isolation = Isolation.READ_COMMITTED)
    void joining(Runnable work) {
      work.run();
    }

    @Transactional(isolation = Isolation.SERIALIZABLE)
    void serializable(Runnable work) {
      work.run();
    }

    @Transactional(propagation = Propagation.REQUIRES_NEW)
    void separate(Runnable work) {
      work.run();
    }

    @Transactional(readOnly = true, timeout = 1)
    void report() {}
  }

  interface Entries extends Repository<LedgerApplication.LedgerEntry, String> {
    @Transactional(isolation = Isolation.SERIALIZABLE)
    long count();

    boolean existsById(String id);
  }

  @EnableJpaRepositories(considerNestedRepositories = true)
  static class Transfers {
    private final TransactionTemplate strict;
    private final TransactionTemplate separate;

    Transfers(PlatformTransactionManager manager) {
      strict = new TransactionTemplate(manager);
      strict.setIsolationLevel(TransactionDefinition.ISOLATION_SERIALIZABLE);
      separate = new TransactionTemplate(manager, strict);
      separate.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
    }
  }

  private void start(String manager) {
    AbstractRoutingDataSource routing =
        new AbstractRoutingDataSource() {
          @Override
          protected Object determineCurrentLookupKey() {
            return TENANT.get();
          }
        };
    routing.setDefaultTargetDataSource(main);
    routing.setTargetDataSources(Map.of("separate", tenant, "shared", main));
    routing.afterPropertiesSet();
    DataSource source =
        manager.equals("lazy") ? new LazyConnectionDataSourceProxy(routing) : routing;
    Stream.of(main, tenant)
        .forEach(pool -> new JdbcTemplate(pool).execute("CREATE TABLE entry (id varchar)"));
    context.registerBean(DataSource.class, () -> source);
    if (manager.equals("jpa")) {
      context.registerBean(
          "entityManagerFactory",
          LocalContainerEntityManagerFactoryBean.class,
          () -> new LedgerApplication().entityManagerFactory(source));
      context.registerBean(
          "transactionManager",
          JpaTransactionManager.class,
          () -> new JpaTransactionManager(context.getBean(EntityManagerFactory.class)));
    } else {
      context.registerBean(JdbcTransactionManager.class, () -> new JdbcTransactionManager(source));
    }
    TestPropertyValues.of("scheduled-db.url=" + NODE.url())
        .and(StarterSuite.outbox(false))
        .applyTo(context);
    LoggingSystem.get(getClass().getClassLoader())
        .setLogLevel("io.scheduleddb.spring", LogLevel.WARN);
    context.register(Accounts.class, ScheduledDbAutoConfiguration.class);
    context.refresh();
    accounts = context.getBean(Accounts.class);
    jdbc = new JdbcTemplate(source);
  }

  @AfterEach
  void stop() {
    context.close();
    main.close();
    tenant.close();
    LoggingSystem.get(getClass().getClassLoader()).setLogLevel("io.scheduleddb.spring", null);
  }

  private void run(WorkHandler handler) {
    accounts.define(handler);
    context.getBean(ScheduledDbJobs.class).enqueue(Task.of("run", Void.class), null).result();
  }

  private void step(StepAction work) {
    run(job -> job.step("step", work));
  }

  private void assertFails(String message, Executable job) {
    String failure = assertThrows(JobOutcomeException.class, job).getMessage();
    assertTrue(failure.contains(message), failure);
  }

  private Runnable insert(String id) {
    return () -> jdbc.update("INSERT INTO entry VALUES (?)", id);
  }

  private static List<String> entries(DataSource database) {
    return new JdbcTemplate(database)
        .queryForList("SELECT id FROM entry ORDER BY id", String.class);
  }

  private static void as(String key, StepAction work) throws Exception {
    TENANT.set(key);
    try {
      work.run();
    } finally {
      TENANT.remove();
    }
  }

  @Test
  void aFailedTryRollsBackAndAnIsolationErrorIsNoFailedTry() {
    start("jdbc");
    assertFails(
        "needs the isolation level SERIALIZABLE",
        () ->
            run(job -> {
              for (String name : List.of("declined", "strict")) {
                try {
                  job.tryStep(
                      name,
                      1,
                      () -> {
                        insert(name).run();
                        if (name.equals("strict")) {
                          accounts.serializable(() -> {});
                        }
                        throw new IllegalStateException(name);
                      });
                } catch (StepFailedException e) {
                  job.step("undo", insert("undo " + name)::run);
                }
              }
            }));
    assertEquals(List.of("undo declined"), entries(main));
  }

  @Test
  void warnsOnceAndFailsOnlyForAStricterIsolationLevel(CapturedOutput log) {
    start("jdbc");
    var strict = new DefaultTransactionDefinition();
    strict.setIsolationLevel(TransactionDefinition.ISOLATION_SERIALIZABLE);
    var none = new DefaultTransactionDefinition(TransactionDefinition.PROPAGATION_NOT_SUPPORTED);
    TransactionalSteps steps = context.getBean(TransactionalSteps.class);

    step(accounts::report);
    step(accounts::report);
    step(() -> accounts.joining(insert("same level")));
    assertFails(
        "serializable needs the isolation level SERIALIZABLE",
        () ->
            step(() -> {
              insert("caught").run();
              assertThrows(
                  JobFailedException.class, () -> accounts.serializable(insert("lost update")));
            }));
    run(job ->
        steps.with(strict).step(job, "a", () -> accounts.serializable(insert("strict step"))));
    run(job -> steps.with(none).step(job, "a", () -> accounts.serializable(insert("plain step"))));

    assertEquals(List.of("plain step", "same level", "strict step"), entries(main));
    for (String warning :
        List.of(
            "Every step runs in a transaction",
            "changes a JPA entity without saving it",
            "attribute readOnly of",
            "attribute timeout of")) {
      assertEquals(1, StringUtils.countOccurrencesOf(log.getAll(), warning), warning);
    }
  }

  @Test
  void aTemplateOrRepositoryWithAStricterIsolationLevelFailsTheStep() {
    context.register(Transfers.class);
    start("jpa");
    Transfers transfers = context.getBean(Transfers.class);
    Entries repository = context.getBean(Entries.class);
    assertFails(
        "strict needs the isolation level SERIALIZABLE",
        () -> step(() -> transfers.strict.executeWithoutResult(_ -> insert("lost").run())));
    assertFails("count needs the isolation level SERIALIZABLE", () -> step(repository::count));

    step(() -> repository.existsById("a"));
    step(() -> transfers.separate.executeWithoutResult(_ -> insert("separate").run()));
    run(_ -> transfers.strict.executeWithoutResult(_ -> insert("of " + repository.count()).run()));
    assertEquals(List.of("of 0", "separate"), entries(main));
  }

  @ParameterizedTest
  @ValueSource(strings = {"jdbc", "jpa"})
  void aStricterLevelFailsTheStepHoweverItsTemplateWasCreated(String kind) {
    start(kind);
    PlatformTransactionManager manager =
        kind.equals("jpa")
            ? context.getBean(JpaTransactionManager.class)
            : context.getBean(JdbcTransactionManager.class);
    var local = new TransactionTemplate(manager);
    local.setIsolationLevel(TransactionDefinition.ISOLATION_SERIALIZABLE);
    StepAction lostUpdate = () -> local.executeWithoutResult(_ -> insert("lost").run());

    for (StepAction work :
        List.<StepAction>of(
            lostUpdate,
            () -> assertThrows(JobFailedException.class, lostUpdate::run),
            () -> manager.commit(manager.getTransaction(local)))) {
      assertFails("needs the isolation level SERIALIZABLE", () -> step(work));
    }

    accounts.joining(() -> local.executeWithoutResult(_ -> insert("no step").run()));
    TransactionalSteps strict = context.getBean(TransactionalSteps.class).with(local);
    run(job ->
        strict.step(job, "a", () -> local.executeWithoutResult(_ -> insert("strict step").run())));
    local.setIsolationLevel(TransactionDefinition.ISOLATION_READ_UNCOMMITTED);
    step(() -> local.executeWithoutResult(_ -> insert("weaker").run()));
    assertEquals(List.of("no step", "strict step", "weaker"), entries(main));
  }

  @ParameterizedTest
  @ValueSource(strings = {"jdbc", "jpa", "lazy"})
  void neverWritesToTheDatabaseOfAnotherTenant(String manager) {
    start(manager);

    for (Runnable write : List.of(insert("wrong"), () -> accounts.joining(insert("wrong")))) {
      assertFails(
          "changed the routing key",
          () ->
              step(() -> {
                insert("rolled back").run();
                as("separate", write::run);
              }));
    }
    assertFails(
        "rollback-only",
        () ->
            step(() -> {
              insert("rolled back").run();
              assertThrows(
                  ArithmeticException.class,
                  () ->
                      accounts.joining(() -> {
                        throw new ArithmeticException();
                      }));
            }));
    run(job -> as("separate", () -> job.step("step", insert("chosen before")::run)));
    step(() -> {
      accounts.joining(insert("joined"));
      as("separate", () -> accounts.separate(insert("own transaction")));
      as("shared", insert("same database")::run);
    });
    if (manager.equals("lazy")) {
      step(() -> as("separate", insert("before connecting")::run));
      assertEquals(
          1, new JdbcTemplate(tenant).update("DELETE FROM entry WHERE id = 'before connecting'"));
    }

    assertEquals(List.of("joined", "same database"), entries(main));
    assertEquals(List.of("chosen before", "own transaction"), entries(tenant));
  }

  @Test
  void aManagerInACircularReferenceIsKept() {
    var template = new TransactionTemplate();
    context.registerBean(
        "manager",
        JdbcTransactionManager.class,
        () -> new JdbcTransactionManager(),
        bean -> bean.getPropertyValues().add("dataSource", new RuntimeBeanReference("source")));
    context.registerBean(
        "source",
        DataSource.class,
        () -> {
          template.setTransactionManager(
              context.getBean("manager", PlatformTransactionManager.class));
          return main;
        });
    TestPropertyValues.of("scheduled-db.url=" + NODE.url()).applyTo(context);
    context.register(ScheduledDbAutoConfiguration.class);
    context.refresh();

    assertSame(context.getBean("manager"), template.getTransactionManager());
  }

  @Test
  void aWatchedTemplateKeepsItsManagerAndSettings() {
    context.register(Transfers.class);
    start("jpa");
    TransactionTemplate separate = context.getBean(Transfers.class).separate;

    assertSame(context.getBean(PlatformTransactionManager.class), separate.getTransactionManager());
    assertEquals(TransactionDefinition.PROPAGATION_REQUIRES_NEW, separate.getPropagationBehavior());
  }
}
