package io.scheduleddb.web.binding;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.ResultPage;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobFilter;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.service.OverviewService;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// An [OverviewService] for a key that is restricted to some jobs or must not see their headers.
record BoundOverviewService(BoundJobs jobs, OverviewService all) implements OverviewService {
  @Override
  public ResultPage<Job, DuePlace> upcoming(
      JobFilter filter,
      Instant from,
      Instant to,
      @Nullable DuePlace after,
      int limit,
      Consistency consistency) {
    JobFilter within = jobs.within(filter);
    return within == null
        ? new ResultPage<>(List.of(), null)
        : jobs.shown(all.upcoming(within, from, to, after, limit, consistency));
  }

  @Override
  public Matches count(JobFilter filter, int most, Consistency consistency) {
    JobFilter within = jobs.within(filter);
    return within == null ? new Matches(0, true) : all.count(within, most, consistency);
  }

  @Override
  public Activity activity() {
    jobs.requireAll();
    return all.activity();
  }

  @Override
  public Timeline timeline(
      @Nullable NamespaceName namespace,
      Instant from,
      Instant to,
      Duration step,
      Consistency consistency) {
    jobs.requireAll();
    return all.timeline(namespace, from, to, step, consistency);
  }

  @Override
  public List<LocalDate> excludedDays(String calendar, int year, Consistency consistency) {
    return all.excludedDays(calendar, year, consistency);
  }
}
