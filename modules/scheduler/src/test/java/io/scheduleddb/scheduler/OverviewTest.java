package io.scheduleddb.scheduler;

import static io.scheduleddb.scheduler.Simulation.in;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.ResultPage;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobFilter;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.schedule.Bounds;
import io.scheduleddb.api.schedule.Exclusions;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import io.scheduleddb.api.service.OverviewService;
import io.scheduleddb.api.service.OverviewService.Activity;
import io.scheduleddb.api.service.OverviewService.DuePlace;
import io.scheduleddb.api.service.OverviewService.Timeline;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OverviewTest {
  private static final Duration HOUR = Duration.ofHours(1);

  @TempDir Path directory;
  private Simulation simulation;

  @BeforeEach
  void boot() {
    simulation = new Simulation(directory, 1);
    simulation.advance(Duration.ofSeconds(1));
  }

  @AfterEach
  void close() {
    simulation.close();
  }

  private <T> T ask(Function<OverviewService, T> question) {
    return simulation.askServices(services -> question.apply(services.overview()));
  }

  private void once(String id, int second) {
    simulation.ask(jobs -> jobs.create(JobSamples.draft(id, in(second))));
  }

  private void cron(String id, String expression) {
    JobValues when = new JobValues().set(JobSchema.CRON_EXPRESSION, expression);
    simulation.ask(jobs -> jobs.create(JobSamples.draft(id, when, Bounds.NONE)));
  }

  private ResultPage<Job, DuePlace> page(Instant to, @Nullable DuePlace after) {
    return ask(overview ->
        overview.upcoming(JobFilter.ALL, Instant.EPOCH, to, after, 2, Consistency.LEADER));
  }

  @Test
  void theJobThatIsDueFirstComesFirst() {
    once("late", 900);
    once("soon", 60);
    once("later", 9_000);
    once("then", 300);
    List<String> seen = new ArrayList<>();
    ResultPage<Job, DuePlace> page = page(in(1_000), null);
    page.items().forEachRemaining(job -> seen.add(job.id().value()));
    ResultPage<Job, DuePlace> rest = page(in(1_000), page.next());
    rest.items().forEachRemaining(job -> seen.add(job.id().value()));
    assertEquals(List.of("soon", "then", "late"), seen);
    assertNull(rest.next());
  }

  @Test
  void theTimelineHasTheRunsOfEveryJob() {
    once("once", 1_800);
    cron("hourly", "30 * * * *");
    cron("hourly-too", "30 * * * *");
    cron("always", "* * * * *");
    Instant from = in(0);
    Timeline timeline =
        ask(overview ->
            overview.timeline(
                null, from, from.plus(HOUR.multipliedBy(12)), HOUR, Consistency.LEADER));
    assertTrue(timeline.complete());
    assertEquals(12, timeline.runs().size());
    long runs = timeline.runs().stream().mapToLong(n -> n).sum();
    long frequent = timeline.frequent().stream().mapToLong(n -> n).sum();
    assertEquals(1 + 24 + 719, runs + frequent);
    assertTrue(frequent >= 718, "frequent " + frequent);
  }

  /// The same expression resolves to a different minute for each job.
  @Test
  void theTimelineUsesEachJobsRandomizedTimes() {
    cron("a", "0~59 * * * *");
    cron("b", "0~59 * * * *");
    Instant from = in(0);
    Duration minute = Duration.ofMinutes(1);
    Instant to = from.plus(HOUR.multipliedBy(3));
    Timeline timeline =
        ask(overview -> overview.timeline(null, from, to, minute, Consistency.LEADER));
    Long[] expected = new Long[180];
    Arrays.fill(expected, 0L);
    for (String id : List.of("a", "b")) {
      simulation
          .ask(jobs -> jobs.next(new JobId(id), 3, Consistency.LEADER))
          .forEach(due -> expected[(int) Duration.between(from, due).toMinutes()]++);
    }
    assertEquals(List.of(expected), timeline.runs());
  }

  @Test
  void listsTheExcludedDaysOfACalendar() {
    Exclusions christmas =
        new Exclusions(
            "Europe/Berlin",
            new TreeSet<>(List.of(LocalDate.of(2026, 12, 25))),
            new TreeSet<>(),
            new TreeSet<>(),
            List.of(),
            List.of(),
            List.of());
    simulation.askServices(services -> services.calendars().put("holidays", christmas, null));
    simulation.applyLog();
    assertEquals(
        List.of(LocalDate.of(2026, 12, 25)),
        ask(overview -> overview.excludedDays("holidays", 2026, Consistency.LEADER)));
  }

  @Test
  @Tag("extended")
  void callsAreCountedByMinuteAndReceiver() {
    once("a", 5);
    once("b", 6);
    simulation.advance(Duration.ofSeconds(20));
    Activity activity = ask(OverviewService::activity);
    assertEquals(2, activity.minutes().stream().mapToInt(minute -> minute.calls()).sum());
    assertEquals(1, activity.hosts().size());
    assertEquals(2, activity.hosts().getFirst().calls());
    simulation.advance(Duration.ofHours(2));
    assertEquals(List.of(), ask(OverviewService::activity).minutes());
  }
}
