package io.scheduleddb.web;

import io.scheduleddb.api.ResultPage;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobFilter;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.service.OverviewService;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Scans all jobs for each query, and reports one call per minute.
public record InMemoryOverview(InMemoryScheduling scheduling) implements OverviewService {

  private List<Job> all(JobFilter filter, Consistency consistency) {
    List<Job> all = new ArrayList<>();
    scheduling.jobs(filter, 0, Integer.MAX_VALUE, consistency).items().forEachRemaining(all::add);
    return all;
  }

  @Override
  public ResultPage<Job, DuePlace> upcoming(
      JobFilter filter,
      Instant from,
      Instant to,
      @Nullable DuePlace after,
      int limit,
      Consistency consistency) {
    List<Job> coming =
        all(filter, consistency).stream()
            .filter(job -> job.nextDue() != null)
            .filter(job -> !job.nextDue().isBefore(from) && job.nextDue().isBefore(to))
            .filter(job -> after == null || job.nextDue().isAfter(after.at()))
            .sorted(Comparator.comparing(Job::nextDue))
            .toList();
    List<Job> page = coming.subList(0, Math.min(limit, coming.size()));
    return new ResultPage<>(
        page, coming.size() > limit ? new DuePlace(page.getLast().nextDue(), 0, from) : null);
  }

  @Override
  public int count(JobFilter filter, int most, Consistency consistency) {
    return Math.min(most, all(filter, consistency).size());
  }

  @Override
  public Activity activity() {
    Duration late = Duration.ofMillis(4);
    return new Activity(
        InMemoryScheduling.NOW,
        List.of(new Minute(InMemoryScheduling.NOW, 7, 1, late, late)),
        List.of(new Host("a.test", 7, 1, Duration.ofMillis(20), "a.test:80 answered 500")));
  }

  @Override
  public Timeline timeline(Instant from, Instant to, Duration step, Consistency consistency) {
    return new Timeline(from, step, List.of(1L, 0L, 3L), List.of(0L, 9L, 9L), true);
  }

  @Override
  public List<LocalDate> excludedDays(String calendar, int year, Consistency consistency) {
    return List.of(LocalDate.of(year, 12, 25));
  }
}
