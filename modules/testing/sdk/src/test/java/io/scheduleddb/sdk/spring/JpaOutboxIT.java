package io.scheduleddb.sdk.spring;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.zaxxer.hikari.HikariDataSource;
import io.scheduleddb.client.ApiException;
import io.scheduleddb.client.Job;
import io.scheduleddb.client.JobFilter;
import io.scheduleddb.client.JobHandle;
import io.scheduleddb.client.JobStatus;
import io.scheduleddb.client.NewJob;
import io.scheduleddb.client.Task;
import io.scheduleddb.junit.ScheduledDbExtension;
import io.scheduleddb.outbox.Outbox;
import io.scheduleddb.sdk.TestDatabase;
import io.scheduleddb.spring.JobHandler;
import io.scheduleddb.spring.ScheduledDbAutoConfiguration;
import io.scheduleddb.spring.ScheduledDbJobs;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Id;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Phaser;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.test.util.ReflectionTestUtils;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.transaction.event.TransactionalEventListenerFactory;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/// Tests `ScheduledDbJobs` with JPA and the data sources that applications use.
@Timeout(120)
class JpaOutboxIT {
  @RegisterExtension static final ScheduledDbExtension NODE = StarterSuite.NODE;

  private static final Task<Integer, Integer> DOUBLE =
      Task.of("double", Integer.class, Integer.class);

  /// Shorter than the pool's wait for a connection.
  private static final Duration TIMEOUT = Duration.ofSeconds(25);

  private static final ThreadLocal<String> TENANT = new InheritableThreadLocal<>();

  private final AnnotationConfigApplicationContext context =
      new AnnotationConfigApplicationContext();
  private final List<HikariDataSource> pools = new ArrayList<>();
  private ScheduledDbJobs jobs;

  @Entity(name = "booking")
  static class Booking {
    @Id String id;

    Booking() {}

    Booking(String id) {
      this.id = id;
    }
  }

  static class Doubler {
    @JobHandler("double")
    int twice(int number) {
      return 2 * number;
    }
  }

  static class Listener {
    @TransactionalEventListener
    void afterCommit(Runnable event) {
      event.run();
    }
  }

  @AfterEach
  void stop() {
    TENANT.remove();
    context.close();
    pools.forEach(HikariDataSource::close);
  }

  private HikariDataSource pool(String url) {
    HikariDataSource pool = StarterSuite.pool(url);
    pools.add(pool);
    return pool;
  }

  private void start(String... properties) {
    TestPropertyValues.of("scheduled-db.url=" + NODE.url()).and(properties).applyTo(context);

    context.register(
        Listener.class,
        TransactionalEventListenerFactory.class,
        ScheduledDbAutoConfiguration.class);
    context.refresh();
    jobs = context.getBean(ScheduledDbJobs.class);
  }

  private TransactionTemplate startWithJpa(DataSource dataSource) {
    var factory = new LocalContainerEntityManagerFactoryBean();
    factory.setDataSource(dataSource);
    factory.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
    factory.setManagedTypes(PersistenceManagedTypes.of(Booking.class.getName()));
    factory.setJpaPropertyMap(Map.of("hibernate.hbm2ddl.auto", "create"));
    context.registerBean(DataSource.class, () -> dataSource);
    context.registerBean(LocalContainerEntityManagerFactoryBean.class, () -> factory);
    context.registerBean(
        JpaTransactionManager.class,
        () -> new JpaTransactionManager(context.getBean(EntityManagerFactory.class)));
    start(
        "scheduled-db.outbox.enabled=true",
        "scheduled-db.outbox.table=jpa_outbox",
        "scheduled-db.outbox.create-table=true");
    return new TransactionTemplate(context.getBean(JpaTransactionManager.class));
  }

  private static NewJob job(String id) {
    return NewJob.in(Duration.ofHours(1)).id(id).handler("remind");
  }

  private List<String> sentJobs() {
    assertDoesNotThrow(context.getBean(Outbox.class)::flush);

    return NODE.client().jobs().list(new JobFilter()).map(Job::id).sorted().toList();
  }

  @Test
  void jobsFollowTheTransactionOnPostgreSql() throws Exception {
    jobsFollowTheTransactionAndSurviveItsCallbacks(TestDatabase.POSTGRESQL, true);
  }

  @ParameterizedTest
  @CsvSource({"PGBOUNCER,false", "MARIADB,true", "MARIADB,false"})
  void jobsFollowTheTransactionAndSurviveItsCallbacks(TestDatabase kind, boolean autoCommit)
      throws Exception {
    HikariDataSource pool = pool(kind.jdbcUrl());
    pool.setAutoCommit(autoCommit);
    pool.setConnectionTestQuery("SELECT 1");
    TransactionTemplate transactions = startWithJpa(new TransactionAwareDataSourceProxy(pool));
    EntityManager entities =
        SharedEntityManagerCreator.createSharedEntityManager(
            context.getBean(EntityManagerFactory.class));
    for (String name : List.of("lost", "kept")) {
      transactions.executeWithoutResult(status -> {
        entities.persist(new Booking(name));
        entities.flush();
        jobs.create(job(name + "-1"));
        jobs.createIfAbsent(job(name + "-2"));
        jobs.replace(job(name + "-3"));
        // This listener joins the transaction after its end.
        context.publishEvent(
            (Runnable) () -> transactions.execute(_ -> jobs.create(job(name + "-6"))));
        context.publishEvent((Runnable) () -> jobs.create(job(name + "-4")));
        TransactionSynchronizationManager.registerSynchronization(
            new TransactionSynchronization() {
              @Override
              public void afterCommit() {
                jobs.create(job(name + "-5"));
              }
            });
        assertEquals(List.of(), sentJobs());
        if (name.equals("lost")) {
          status.setRollbackOnly();
        }
      });
    }
    assertEquals(List.of("kept-1", "kept-2", "kept-3", "kept-4", "kept-5", "kept-6"), sentJobs());
    assertEquals(
        List.of("kept"),
        new JdbcTemplate(pool).queryForList("SELECT id FROM booking", String.class));
  }

  @Test
  void commitsNothingElseOutsideATransaction() throws Exception {
    HikariDataSource pool = pool(TestDatabase.url());
    pool.setAutoCommit(false);
    TransactionTemplate scope = startWithJpa(new TransactionAwareDataSourceProxy(pool));
    scope.setPropagationBehavior(TransactionDefinition.PROPAGATION_SUPPORTS);
    JdbcTemplate jdbc = new JdbcTemplate(pool);
    scope.executeWithoutResult(_ -> {
      jdbc.execute("INSERT INTO booking VALUES ('uncommitted')");
      jobs.create(job("a"));
    });
    assertEquals(List.of("a"), sentJobs());
    assertEquals(List.of(), jdbc.queryForList("SELECT id FROM booking"));
  }

  @ParameterizedTest
  @CsvSource({"POSTGRESQL,$,&currentSchema=tenant", "MARIADB,/test,/tenant"})
  void refusesATenantsTableThatNobodyReads(TestDatabase kind, String urlPart, String tenantPart)
      throws Exception {
    DataSource main = pool(kind.jdbcUrl());
    new JdbcTemplate(main).execute("CREATE SCHEMA tenant");
    DataSource tenant = pool(kind.jdbcUrl().replaceFirst(urlPart, tenantPart));
    Outbox.builder(NODE.client(), tenant).table("jpa_outbox").build().createTable();
    AbstractRoutingDataSource routing =
        new AbstractRoutingDataSource() {
          @Override
          protected Object determineCurrentLookupKey() {
            return TENANT.get();
          }
        };
    routing.setDefaultTargetDataSource(main);
    routing.setTargetDataSources(Map.of("separate", tenant, "shared", pool(kind.jdbcUrl())));
    routing.afterPropertiesSet();
    TransactionTemplate transactions = startWithJpa(routing);

    TENANT.set("separate");
    jobs.create(job("outside"));
    String message =
        assertThrows(
                IllegalTransactionStateException.class,
                () -> transactions.execute(_ -> jobs.create(job("a"))))
            .getMessage();
    assertTrue(message.contains("tenant and never sent"), message);
    TENANT.set("shared");
    transactions.execute(_ -> jobs.create(job("b")));
    assertEquals(List.of("b", "outside"), sentJobs());
  }

  /// The outbox takes the node for a regular one, so the rows are relayed as in production. With an
  /// hourly poll, only commits and waits cause that.
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void requestsThatHoldEveryConnectionGetTheirResults(boolean autoCommit) throws Exception {
    TestPropertyValues.of("scheduled-db.outbox.poll-interval=1h").applyTo(context);
    context.registerBean(Clock.class, NODE::clock);
    context.register(Doubler.class);
    HikariDataSource pool = pool(TestDatabase.url());
    pool.setAutoCommit(autoCommit);
    TransactionTemplate transactions = startWithJpa(pool);
    ReflectionTestUtils.setField(
        context.getBean("scheduledDbOutboxClock"),
        "isTestNode",
        CompletableFuture.completedFuture(false));
    TransactionTemplate readOnly = new TransactionTemplate(transactions.getTransactionManager());
    readOnly.setReadOnly(true);

    List<IntFunction<JobHandle<Integer>>> ways =
        List.of(
            n -> {
              JobHandle<Integer> handle =
                  transactions.execute(_ -> {
                    jobs.replace(job("replaced-" + n));
                    return jobs.enqueue(DOUBLE, n);
                  });
              assertTrue(NODE.client().jobs().find("replaced-" + n).isPresent());
              assertTrue(NODE.client().jobs().find(handle.id()).isPresent());
              assertEquals(2 * n, onOtherThread(() -> handle.result(TIMEOUT)));
              return handle;
            },
            n -> onOtherThread(() -> jobs.enqueue(DOUBLE, n)),
            n -> {
              JobHandle<Integer> handle = jobs.enqueue(DOUBLE, n);
              assertTrue(NODE.client().jobs().find(handle.id()).isPresent());
              return handle;
            },
            n -> readOnly.execute(_ -> jobs.enqueue(DOUBLE, n)),
            n -> jobs.job(DOUBLE, jobs.replace(DOUBLE.job(n, NewJob.now().id("job-" + n)))),
            n ->
                jobs.job(
                    DOUBLE,
                    transactions
                        .execute(_ -> jobs.enqueue(DOUBLE, n, NewJob.now().uniqueKey("k" + n)))
                        .id()),
            n -> {
              AtomicReference<JobHandle<Integer>> fromListener = new AtomicReference<>();
              transactions.executeWithoutResult(_ ->
                  context.publishEvent(
                      (Runnable)
                          () -> {
                            fromListener.set(jobs.enqueue(DOUBLE, n));
                            fromListener.get().result(TIMEOUT);
                          }));
              return fromListener.get();
            });
    Phaser together = new Phaser(StarterSuite.POOL_SIZE);
    IntFunction<Supplier<Boolean>> request =
        n ->
            () -> {
              try {
                for (IntFunction<JobHandle<Integer>> way : ways) {
                  together.arriveAndAwaitAdvance();
                  JobHandle<Integer> handle = way.apply(n);
                  assertEquals(2 * n, handle.result(TIMEOUT));
                  assertEquals(2 * n, transactions.<Integer>execute(_ -> handle.result(TIMEOUT)));
                }
                together.arriveAndAwaitAdvance();
                return true;
              } finally {
                together.arriveAndDeregister();
              }
            };

    try (var threads = Executors.newCachedThreadPool()) {
      for (Future<Boolean> response :
          IntStream.range(0, StarterSuite.POOL_SIZE)
              .mapToObj(n -> threads.submit(() -> StarterSuite.inView(context, request.apply(n))))
              .toList()) {
        assertTrue(response.get());
      }
    }

    TransactionTemplate inner = new TransactionTemplate(transactions.getTransactionManager());
    inner.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
    transactions.executeWithoutResult(_ -> {
      jobs.create(job("woken"));
      inner.execute(_ -> jobs.create(job("inner")));
      assertTrue(NODE.client().jobs().find("inner").isPresent());
    });
    assertTrue(NODE.client().jobs().find("woken").isPresent());
  }

  private static <T> T onOtherThread(Supplier<T> work) {
    return CompletableFuture.supplyAsync(work, Thread.ofVirtual()::start).join();
  }

  /// Only a call that waits for its row learns of a rejection.
  @Test
  void callsWaitAgainAsSoonAsTheRelayHasCaughtUpAfterAnOutage() throws Exception {
    startWithJpa(pool(TestDatabase.url())).execute(_ -> jobs.create(job("a")));
    // This is the state after a wait has timed out, with a pause that outlasts the test.
    ReflectionTestUtils.setField(
        context.getBean("scheduledDbTransactionalOutbox"),
        "waitsResumeAtNanos",
        System.nanoTime() + Duration.ofHours(1).toNanos());
    assertTrue(context.getBean(Outbox.class).awaitWoken(TIMEOUT));

    assertThrows(ApiException.class, () -> jobs.create(NewJob.after("missing")));
  }

  @Test
  void usesTheClockOfATestNodeWithoutTheExtension() throws Exception {
    context.setClassLoader(new FilteredClassLoader(ScheduledDbExtension.class));
    startWithJpa(pool(TestDatabase.url())).execute(_ -> jobs.create(job("a")));
    assertEquals(
        NODE.now().plus(Duration.ofHours(1)),
        NODE.client().jobs().get("a").nextDue().orElseThrow());
  }

  @Test
  void aReadOnlyTransactionCanCreateAJobButHasNoIdForAUniqueKey() throws Exception {
    TransactionTemplate transactions = startWithJpa(pool(TestDatabase.url()));
    transactions.executeWithoutResult(status -> {
      JobHandle<Integer> open = jobs.enqueue(DOUBLE, 1, NewJob.now().uniqueKey("k"));
      assertTrue(
          assertThrows(IllegalStateException.class, open::id)
              .getMessage()
              .contains("after the commit"));
      assertTrue(
          assertThrows(IllegalStateException.class, open::result)
              .getMessage()
              .contains("has not committed"));
      open.cancel();
      status.setRollbackOnly();
    });
    transactions.setReadOnly(true);
    transactions.execute(_ -> jobs.create(job("a")));

    assertEquals(List.of("a"), sentJobs());
  }

  @Test
  void reusesIdsWithoutTheOutbox() {
    start();
    jobs.createIfAbsent(job("a").payload("first"));
    jobs.createIfAbsent(job("a").payload("second"));
    assertEquals("first", NODE.client().jobs().get("a").payload());
    jobs.cancel("a");
    jobs.cancel("unknown");
    jobs.replace(job("a").payload("third"));
    assertEquals("third", NODE.client().jobs().get("a").payload());
    assertEquals(JobStatus.PENDING, NODE.client().jobs().get("a").status());
    assertThrows(IllegalArgumentException.class, () -> jobs.replace(NewJob.manual()));
  }

  @Test
  void cancellingInAMistypedNamespaceFailsWithoutTheOutbox() {
    start("scheduled-db.namespace=typo");
    assertThrows(ApiException.class, () -> jobs.cancel("a"));
  }
}
