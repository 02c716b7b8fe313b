package io.scheduleddb.sdk.spring;

import io.scheduleddb.client.JobContext;
import io.scheduleddb.client.NewJob;
import io.scheduleddb.spring.JobHandler;
import io.scheduleddb.spring.ScheduledDbJobs;
import io.scheduleddb.spring.ScheduledJob;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Import;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/// An application that uses each feature of the starter.
@SpringBootConfiguration
@EnableAutoConfiguration
@Import(ShopApplication.Orders.class)
class ShopApplication {
  record Reminder(long orderId, Instant placedAt) {}

  static class Orders {
    private final List<Object> events = new CopyOnWriteArrayList<>();
    private final ScheduledDbJobs jobs;

    Orders(ScheduledDbJobs jobs) {
      this.jobs = jobs;
    }

    List<Object> events() {
      return events;
    }

    @Transactional
    void place(Reminder reminder, Runnable rest) {
      jobs.create(
          NewJob.in(Duration.ofMinutes(10))
              .id("order-" + reminder.orderId())
              .handler("remind")
              .payload(reminder));
      rest.run();
    }

    @JobHandler("remind")
    @Transactional
    Reminder remind(Reminder reminder, JobContext job) {
      if (job.attempt() == 1 || !TransactionSynchronizationManager.isActualTransactionActive()) {
        throw new IllegalStateException("the mail server is down");
      }
      events.add(reminder);
      return reminder;
    }

    @JobHandler("count")
    CompletableFuture<Long> count(List<Reminder> reminders) {
      return CompletableFuture.supplyAsync(() -> reminders.getLast().orderId());
    }

    @ScheduledJob(cron = "${report.cron:0 0 9 * * MON-FRI}", zone = "Europe/Berlin")
    void report(JobContext job) {
      events.add("report " + job.scheduledAt());
    }

    @ScheduledJob(id = "sweep", fixedRate = "12h")
    void sweep(JobContext job) {
      events.add("sweep " + job.scheduledAt());
    }

    @ScheduledJob(cron = "-")
    void disabled() {
      events.add("disabled");
    }
  }
}
