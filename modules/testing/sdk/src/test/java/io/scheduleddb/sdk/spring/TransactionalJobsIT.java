package io.scheduleddb.sdk.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.zaxxer.hikari.HikariDataSource;
import io.micrometer.core.instrument.MeterRegistry;
import io.scheduleddb.client.ApiException;
import io.scheduleddb.client.JobStatus;
import io.scheduleddb.client.NewJob;
import io.scheduleddb.outbox.Outbox;
import io.scheduleddb.sdk.spring.ShopApplication.Reminder;
import io.scheduleddb.spring.ScheduledDbJobs;
import io.scheduleddb.testkit.cluster.Await;
import java.sql.Connection;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;

/// Creates jobs from transactions. The poll interval is an hour, and no test flushes the outbox or
/// gives it a clock.
class TransactionalJobsIT extends ShopTestBase {
  private static final Instant PLACED = Instant.parse("2027-02-28T10:00:00Z");

  @Autowired private ScheduledDbJobs jobs;

  private static String result(String id) {
    return NODE.client()
        .jobs()
        .executions(id)
        .findFirst()
        .orElseThrow()
        .attempts()
        .getLast()
        .responseExcerpt()
        .orElseThrow();
  }

  @Test
  void onlyACommittedJobRunsAndItsPayloadUsesTheApplicationsMapper() throws Exception {
    Runnable rollback =
        () -> {
          throw new IllegalStateException("out of stock");
        };
    assertThrows(
        IllegalStateException.class, () -> orders.place(new Reminder(1, PLACED), rollback));
    orders.place(new Reminder(2, PLACED), () -> {});
    assertTrue(NODE.client().jobs().find("order-1").isEmpty());
    jobs.cancel("order-1");
    assertEquals(
        Map.of("order_id", 2L, "placed_at", PLACED.toString()),
        NODE.client().jobs().get("order-2").payload());

    NODE.advance(Duration.ofHours(1));
    assertEquals(
        List.of(new Reminder(2, PLACED)),
        orders.events().stream().filter(Reminder.class::isInstance).toList());
    assertTrue(result("order-2").contains("\"order_id\":2"), result("order-2"));
  }

  @Test
  void cancellingJoinsTheTransaction() throws Exception {
    orders.place(new Reminder(3, PLACED), () -> jobs.cancel("order-3"));
    assertEquals(JobStatus.CANCELLED, NODE.client().jobs().get("order-3").status());
  }

  @Test
  void commitsByItselfOutsideATransactionAndConvertsGenericPayloads() throws Exception {
    String id =
        jobs.create(
            NewJob.in(Duration.ZERO).handler("count").payload(List.of(new Reminder(42, PLACED))));
    NODE.advance(Duration.ofSeconds(1));
    assertEquals("42", result(id));
  }

  @Test
  void healthAndMetricsAnswerWhileThePoolIsEmpty(
      @Autowired ApplicationContext context,
      @Autowired MeterRegistry meters,
      @Autowired HikariDataSource pool)
      throws Exception {
    var pending = meters.get("scheduled.db.outbox.pending").gauge();
    Await.LONG.untilEquals("the gauge", 0.0, pending::value);
    List<Connection> taken = new ArrayList<>();
    try {
      while (taken.size() < pool.getMaximumPoolSize()) {
        taken.add(pool.getConnection());
      }
      String health = HealthProbe.of(context);
      assertTrue(health.startsWith("UP") && health.contains("pool did not answer within"), health);
      assertEquals(0, pending.value());
    } finally {
      for (Connection connection : taken) {
        connection.close();
      }
    }
  }

  @Test
  void healthAndMetricsShowARejectedJob(
      @Autowired ApplicationContext context, @Autowired MeterRegistry meters) throws Exception {
    assertThrows(ApiException.class, () -> jobs.create(NewJob.after("missing")));
    Outbox outbox = context.getBean(Outbox.class);
    orders.place(new Reminder(4, PLACED), () -> jobs.create(NewJob.after("missing").id("broken")));
    Await.LONG.untilValue(
        "health shows the job",
        () -> HealthProbe.of(context),
        it -> it.startsWith("UP") && it.contains("for job broken: 400"));
    Await.LONG.untilEquals(
        "the gauge", 1.0, () -> meters.get("scheduled.db.outbox.rejected").gauge().value());
    assertTrue(outbox.discard(outbox.rejected(1).getFirst().id()));
  }
}
