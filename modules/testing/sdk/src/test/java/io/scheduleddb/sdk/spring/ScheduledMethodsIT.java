package io.scheduleddb.sdk.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.scheduleddb.client.Job;
import io.scheduleddb.client.JobFilter;
import io.scheduleddb.testkit.cluster.Await;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.actuate.scheduling.ScheduledTasksEndpoint;
import org.springframework.context.ApplicationContext;
import org.springframework.scheduling.config.ScheduledTaskHolder;

class ScheduledMethodsIT extends ShopTestBase {
  @Test
  void runsEachMethodOnItsSchedule(@Autowired MeterRegistry meters) {
    Timer sweeps =
        meters.get("scheduled.db.handler").tags("handler", "sweep", "outcome", "completed").timer();
    long before = sweeps.count();
    NODE.advance(Duration.ofHours(33));
    assertEquals(
        List.of(
            "report 2027-03-01T08:00:00Z",
            "sweep 2027-03-01T12:00:00Z",
            "sweep 2027-03-02T00:00:00Z",
            "report 2027-03-02T08:00:00Z"),
        orders.events().stream()
            .filter(each -> !each.equals("sweep 2027-03-01T00:00:00Z"))
            .toList());
    assertEquals(orders.events().size() - 2, sweeps.count() - before);
    assertEquals(
        sweeps.count(),
        meters
            .get("scheduled.db.attempt")
            .tags("handler", "sweep", "outcome", "completed")
            .timer()
            .count());
  }

  @Test
  void declaresAJobForEachEnabledMethod(@Autowired ApplicationContext context) throws Exception {
    assertEquals(
        List.of("shop.Orders.report", "sweep"),
        NODE.client().jobs().list(new JobFilter().queue("shop")).map(Job::id).sorted().toList());
    Await.LONG.untilValue(
        "the application is healthy", () -> HealthProbe.of(context), it -> it.startsWith("UP"));
    assertTrue(HealthProbe.of(context).contains("jobsSynchronized=true"));
  }

  @Test
  void actuatorListsTheEnabledMethods(@Autowired List<ScheduledTaskHolder> holders) {
    var tasks = new ScheduledTasksEndpoint(holders).scheduledTasks();
    String type = ShopApplication.Orders.class.getName();
    assertEquals(
        List.of(type + ".report"),
        tasks.getCron().stream().map(task -> task.getRunnable().getTarget()).toList());
    assertEquals(type + ".sweep", tasks.getFixedRate().getFirst().getRunnable().getTarget());
  }
}
