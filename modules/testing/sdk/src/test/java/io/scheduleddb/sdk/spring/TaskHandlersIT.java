package io.scheduleddb.sdk.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.scheduleddb.client.Job;
import io.scheduleddb.client.JobContext;
import io.scheduleddb.client.JobHandle;
import io.scheduleddb.client.JobOutcomeException;
import io.scheduleddb.client.Jobs;
import io.scheduleddb.client.NewJob;
import io.scheduleddb.client.Outcome;
import io.scheduleddb.client.Task;
import io.scheduleddb.client.TypeRef;
import io.scheduleddb.junit.ScheduledDbExtension;
import io.scheduleddb.spring.JobDeclarations;
import io.scheduleddb.spring.JobHandler;
import io.scheduleddb.spring.ScheduledDbJobs;
import io.scheduleddb.spring.ScheduledJob;
import io.scheduleddb.spring.TaskHandler;
import io.scheduleddb.testkit.cluster.Await;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.mockito.Mockito;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/// Runs typed handlers and the limits of `@JobHandler` in an application with an H2 database.
@Timeout(120)
class TaskHandlersIT {
  record Parcel(long id) {}

  private static final Task<Parcel, String> SHIP = Task.of("ship", Parcel.class, String.class);

  @RegisterExtension static final ScheduledDbExtension NODE = StarterSuite.NODE;

  /// Hibernate would take most of the time of these tests.
  @EnableAutoConfiguration(exclude = HibernateJpaAutoConfiguration.class)
  static class Depot {}

  static class Shipping implements TaskHandler<Parcel, String> {
    @Override
    public Task<Parcel, String> task() {
      return SHIP;
    }

    @Override
    @Transactional
    @JobHandler(value = "ship", queue = "parcels", maxAttempts = "20", workTimeout = "2h")
    public String handle(Parcel parcel, JobContext job) {
      return parcel.id() + " " + TransactionSynchronizationManager.getCurrentTransactionName();
    }
  }

  static class Mocked {
    @Bean
    Shipping shipping(ScheduledDbJobs jobs) {
      jobs.enqueue(SHIP, new Parcel(1), NewJob.now().id("early"));
      Shipping mock = Mockito.mock(Shipping.class);
      Mockito.when(mock.handle(Mockito.any(), Mockito.any())).thenReturn("mocked");
      return mock;
    }
  }

  @JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
  @JsonSubTypes(@JsonSubTypes.Type(Letter.class))
  interface Item {}

  record Letter(int grams) implements Item {}

  static class Sorting {
    @JobHandler("now")
    List<Item> now(List<Item> items) {
      return items;
    }

    @JobHandler("later")
    CompletableFuture<List<Item>> later(List<Item> items) {
      return CompletableFuture.completedFuture(items);
    }
  }

  static class Limited {
    final List<String> started = new CopyOnWriteArrayList<>();
    final CountDownLatch gate = new CountDownLatch(1);

    @JobHandler("bulk")
    void bulk(JobContext job) throws InterruptedException {
      started.add(job.handler());
      gate.await();
    }

    @JobHandler(value = "mail", queue = "mail", previousQueues = "old", concurrency = "2")
    void mail(JobContext job) throws InterruptedException {
      bulk(job);
    }

    @ScheduledJob(id = "tick", cron = "@yearly")
    void tick(JobContext job) throws InterruptedException {
      bulk(job);
    }

    @JobHandler(value = "slow", maxAttempts = "2", workTimeout = "1s")
    void slow(JobContext job) throws InterruptedException {
      started.add("last: " + job.isLastAttempt());
      gate.await();
    }
  }

  private static ConfigurableApplicationContext start(Class<?> bean, String... properties) {
    return new SpringApplicationBuilder(Depot.class, bean)
        .properties(
            "spring.application.name=depot",
            "spring.main.banner-mode=off",
            "logging.level.root=error",
            "spring.datasource.url=jdbc:h2:mem:depot",
            "spring.data.jpa.repositories.enabled=false",
            "spring.flyway.enabled=false",
            "scheduled-db.url=" + NODE.url())
        .properties(StarterSuite.outbox(true))
        .properties(properties)
        .run();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aTaskGoesFromATransactionToATransactionalBean(boolean proxiesClasses) {
    try (var context = start(Shipping.class, "spring.aop.proxy-target-class=" + proxiesClasses)) {

      ScheduledDbJobs jobs = context.getBean(ScheduledDbJobs.class);
      TransactionTemplate transactions = context.getBean(TransactionTemplate.class);
      JobHandle<String> handle = transactions.execute(_ -> jobs.enqueue(SHIP, new Parcel(7)));
      assertEquals("7 " + Shipping.class.getName() + ".handle", handle.result());
      assertEquals(handle.id(), new BeanWrapperImpl(handle).getPropertyValue("id"));

      Job stored = NODE.client().jobs().get(handle.id());
      assertEquals(Optional.of("parcels"), stored.queue());
      assertEquals(Optional.of(Duration.ofHours(2)), stored.workTimeout());
      assertEquals(20L, stored.json().object("retry").orElseThrow().value("max_attempts"));

      JobHandle<String> cancelled =
          transactions.execute(_ -> {
            JobHandle<String> open = jobs.enqueue(SHIP, new Parcel(8), Duration.ofHours(1));
            open.cancel();
            return open;
          });
      assertEquals(
          Outcome.CANCELLED, assertThrows(JobOutcomeException.class, cancelled::result).outcome());
    }
  }

  @Test
  void theReturnTypeOfAMethodSuppliesTheTypeIdsOfItsResult() {
    try (var context = start(Sorting.class)) {
      TypeRef<List<Item>> type = new TypeRef<>() {};
      List<Item> items = List.of(new Letter(20));
      for (String name : List.of("now", "later")) {
        var handle =
            context.getBean(ScheduledDbJobs.class).enqueue(Task.of(name, type, type), items);
        assertEquals(items, handle.result());
      }
    }
  }

  @Test
  void aMockGetsAJobThatWasCreatedDuringTheStartup() {
    try (var context = start(Mocked.class)) {
      assertEquals("mocked", context.getBean(ScheduledDbJobs.class).job(SHIP, "early").result());
      assertEquals(Optional.of("parcels"), NODE.client().jobs().get("early").queue());
    }
  }

  @Test
  void aBurstKeepsAllLimitsAndLeavesASlotForScheduledMethods() throws Exception {
    try (var context = start(Limited.class)) {
      context.getBean(JobDeclarations.class).synchronize();
      Limited bean = context.getBean(Limited.class);
      Jobs jobs = NODE.client().jobs();
      for (String queue : List.of("mail", "old", "depot")) {
        jobs.createAll(Collections.nCopies(5, NewJob.now().queue(queue).handler("mail")));
      }
      Await.LONG.until("mail runs", () -> bean.started.size() >= 2);
      jobs.createAll(Collections.nCopies(200, NewJob.now().queue("depot").handler("bulk")));
      Await.LONG.until("the slots are full", () -> bean.started.size() >= 9);
      jobs.trigger("tick");
      Await.LONG.until("the scheduled method runs", () -> bean.started.contains("tick"));
      assertEquals(
          Map.of("mail", 2L, "bulk", 7L, "tick", 1L),
          bean.started.stream()
              .collect(Collectors.groupingBy(name -> name, Collectors.counting())));
      bean.gate.countDown();
      Await.LONG.until("all queues are drained", () -> bean.started.size() == 216);
    }
  }

  @Test
  void theLimitsApplyToAJobFromAnotherClient() {
    try (var context = start(Limited.class)) {
      var slow = Task.of("slow", Void.class).withQueue("depot");
      context.getBean(JobDeclarations.class).synchronize();
      var handle = NODE.client().enqueue(slow, null);
      NODE.advance(Duration.ofMinutes(1));
      String message = assertThrows(JobOutcomeException.class, handle::result).getMessage();
      assertTrue(message.endsWith("exceeded its workTimeout of PT1S"), message);
      assertEquals(List.of("last: false", "last: true"), context.getBean(Limited.class).started);
    }
  }
}
