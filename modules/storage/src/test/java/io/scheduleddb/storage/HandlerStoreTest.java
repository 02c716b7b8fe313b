package io.scheduleddb.storage;

import static io.scheduleddb.storage.StoreSamples.at;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.job.ContentFilter;
import io.scheduleddb.api.job.HandlerKey;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobFilter;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.LeaseTerms;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.store.ExecutionSeries;
import io.scheduleddb.api.store.HandlerStatistics;
import io.scheduleddb.api.store.JobScan;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.store.QueueBacklog;
import io.scheduleddb.api.store.StatisticsRange;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Scans by handler and payload, the backlog of a queue, and the rollups of handlers.
final class HandlerStoreTest extends StoreContract {
  private static final int JOBS = 11_000;

  private static Job job(int number) {
    JobSpec spec =
        StoreSamples.spec(
            "job-" + number,
            new Schedule.Once(at(1)),
            number % 2 == 0 ? Map.of("team", "a") : Map.of());
    Target target =
        new Target.Worker(
            number % 1_000 == 0 ? "rare" : "usual",
            "{\"order\":" + number + "}",
            new LeaseTerms(Duration.ofHours(1), Duration.ofMinutes(1)));
    return StoreSamples.job(
        number,
        spec.copy(it -> {
          it.target = target;
          it.placement = new QueuePlacement("shop", 5, null);
        }));
  }

  /// Scans with time for only one step per request.
  private List<JobScan> steps(JobFilter filter) {
    List<JobScan> steps = new ArrayList<>();
    for (Long after = 0L; after != null; after = steps.getLast().stoppedAfter()) {
      steps.add(store.reader().scan(filter, after, JOBS, Long.MAX_VALUE, () -> false));
    }
    return steps;
  }

  private static JobFilter filter(ContentFilter content, boolean restricted, boolean down) {
    JobFilter all =
        new JobFilter(
            Set.of(),
            null,
            Map.of(),
            Set.of(),
            null,
            Set.of(),
            down,
            NamespaceName.DEFAULT,
            null,
            null,
            content,
            null);
    return restricted ? all.in(Map.of("team", "a"), Set.of("shop")) : all;
  }

  @Test
  @Tag("extended")
  void scansInStepsFindEveryMatchOnceAndRevealNoOtherJob() {
    List<Job> all = IntStream.rangeClosed(1, JOBS).mapToObj(HandlerStoreTest::job).toList();
    insert(all.toArray(Job[]::new));
    for (ContentFilter content :
        List.of(new ContentFilter("rare", null, null), new ContentFilter(null, "04", null))) {
      for (int variant = 0; variant < 4; variant++) {
        JobFilter filter = filter(content, variant < 2, variant % 2 == 0);
        assertEquals(
            (filter.newestFirst() ? all.reversed() : all)
                .stream().filter(filter::shows).map(Job::number).toList(),
            steps(filter).stream()
                .flatMap(step -> step.found().items().stream())
                .map(Job::number)
                .toList());
      }
    }
    List<JobScan> hidden = steps(filter(new ContentFilter(null, "1}", null), true, false));
    assertEquals(steps(filter(new ContentFilter(null, "absent", null), true, false)), hidden);
    assertEquals(adapter == Adapter.SQLITE, hidden.size() > 1);

    write(writer ->
        List.of(1, 1_000, 1_001, JOBS)
            .forEach(job ->
                List.of(1, 2).forEach(due -> writer.put(StoreSamples.entry(0, 5, job, due, 1)))));
    assertEquals(
        List.of(11_000L, 11_000L, 1_001L, 1_001L, 1_000L, 1_000L, 1L, 1L), backlog(null, 5));
    assertEquals(List.of(11_000L, 11_000L, 1_000L, 1_000L), backlog("rare", 1));
  }

  private List<Long> backlog(@Nullable String handler, int limit) {
    List<Long> jobs = new ArrayList<>();
    for (var next = QueueBacklog.Position.START; next != null; ) {
      QueueBacklog.Batch batch =
          store
              .reader()
              .openExecutions()
              .backlog(
                  new QueueBacklog.Selection("shop", new ContentFilter(handler, null, null), next),
                  at(9),
                  limit);
      batch.items().forEach(item -> jobs.add(item.entry().job()));
      next = batch.next();
    }
    return jobs;
  }

  private HandlerStatistics statistics(StatisticsRange range, Instant now) {
    HandlerStatistics statistics =
        new HandlerStatistics(
            new HandlerStatistics.Filter(NamespaceName.DEFAULT, Set.of(), null),
            ExecutionSeries.endingAt(now, range.step(), range.periods()));
    store.reader().statistics().addHandlers(statistics);
    return statistics;
  }

  private static void count(JobStore.Writer writer, int handlers) {
    for (int i = 0; i < handlers; i++) {
      writer
          .statistics()
          .countForHandler(1, new HandlerKey("shop", "h" + i), at(5), Outcome.FAILED);
    }
  }

  @Test
  void rollupsKeepTheirTotalsInEveryRangeAndThenExpire() {
    write(writer -> count(writer, 3));
    assertThrows(
        IllegalStateException.class,
        () ->
            write(writer -> {
              count(writer, 4);
              throw new IllegalStateException("rolled back");
            }));
    write(writer -> count(writer, 3));
    for (StatisticsRange range : StatisticsRange.values()) {
      Instant end = at(6).plus(range.length());
      assertEquals(
          6, statistics(range, end.minus(range.step())).series().total().count(Outcome.FAILED));
      assertEquals(3, store.<Integer>write(writer -> writer.statistics().compact(end, 100)));
    }
    assertEquals(Map.of(), statistics(StatisticsRange.MONTH, at(6)).byHandler());
  }

  @Test
  @Tag("extended")
  void aPeriodCountsALimitedNumberOfHandlers() {
    write(writer -> count(writer, 600));
    write(writer -> count(writer, 600));
    HandlerStatistics statistics = statistics(StatisticsRange.HOUR, at(6));
    assertEquals(200, statistics.byHandler().size());
    assertEquals(400, statistics.series().total().count(Outcome.FAILED));
    assertFalse(statistics.isComplete());
  }
}
