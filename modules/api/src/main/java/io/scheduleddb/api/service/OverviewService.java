package io.scheduleddb.api.service;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.ResultPage;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobFilter;
import io.scheduleddb.api.log.Replicator.Consistency;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Port for views that aggregate many jobs. Blocks and reports errors like [JobService].
public interface OverviewService {

  /// Returns the jobs whose next scheduled time is between `from` (inclusive) and `to` (exclusive),
  /// ordered by that time. A page can have fewer than `limit` jobs even if more follow.
  ///
  /// @param after the cursor from the previous page; null for the first page
  ResultPage<Job, DuePlace> upcoming(
      JobFilter filter,
      Instant from,
      Instant to,
      @Nullable DuePlace after,
      int limit,
      Consistency consistency);

  /// A cursor into the list of upcoming jobs.
  record DuePlace(Instant at, long job, Instant due) {}

  /// Counts the jobs that match a filter, up to `limit`.
  Matches count(JobFilter filter, int limit, Consistency consistency);

  /// @param complete false if the time ran out, so that more jobs may match
  record Matches(int count, boolean complete) {}

  /// Returns statistics for the calls of all nodes in the last hour.
  Activity activity();

  /// Returns the number of executions from `from` to `to`, in buckets of length `step`.
  ///
  /// @param namespace null for all namespaces
  Timeline timeline(
      @Nullable NamespaceName namespace,
      Instant from,
      Instant to,
      Duration step,
      Consistency consistency);

  /// Returns the days of a year that a calendar excludes. A day counts as excluded if its noon is
  /// excluded.
  List<LocalDate> excludedDays(String calendar, int year, Consistency consistency);

  /// Statistics for the calls that this node has observed.
  ///
  /// @param since the start of the period: an hour ago, or later if no rollups are stored and the
  ///   node started since then
  /// @param minutes the minutes that had calls, in order
  /// @param hosts the receivers, busiest first
  record Activity(Instant since, List<Minute> minutes, List<Host> hosts) {
    public Activity {
      minutes = List.copyOf(minutes);
      hosts = List.copyOf(hosts);
    }
  }

  /// @param failed the number of failed calls
  /// @param late50 the approximate median lateness
  /// @param late99 the approximate 99th percentile of lateness
  record Minute(Instant at, int calls, int failed, Duration late50, Duration late99) {}

  /// Statistics for the calls to one receiver.
  ///
  /// @param mean the mean duration of a call
  /// @param lastError the error of the last failed call; null if none failed
  record Host(String name, int calls, int failed, Duration mean, @Nullable String lastError) {}

  /// @param runs the executions per bucket, excluding frequent jobs
  /// @param frequent the executions per bucket of jobs that are due in nearly every bucket
  /// @param complete false if there were too many recurring jobs to examine them all
  record Timeline(
      Instant from, Duration step, List<Long> runs, List<Long> frequent, boolean complete) {
    public Timeline {
      runs = List.copyOf(runs);
      frequent = List.copyOf(frequent);
    }
  }
}
