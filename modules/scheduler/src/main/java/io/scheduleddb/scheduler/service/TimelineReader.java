package io.scheduleddb.scheduler.service;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobFilter;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.schedule.Bounds;
import io.scheduleddb.api.schedule.JobExclusions;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.schedule.WorkMeter;
import io.scheduleddb.api.service.OverviewService.Timeline;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.scheduler.config.Slots;
import io.scheduleddb.scheduler.policy.DueTimes;
import io.scheduleddb.scheduler.policy.UnknownZones;
import io.scheduleddb.scheduler.search.DueSource;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/// Counts future executions. The next execution of each job is read from the slots. Later
/// executions are computed, and jobs that share a schedule share the result.
final class TimelineReader {
  private static final Set<JobStatus> ACTIVE = Set.of(JobStatus.PENDING, JobStatus.IN_PROGRESS);

  /// These limits keep a request to about 200 ms. Jobs and instants beyond them are omitted.
  private static final int MAX_JOBS = 20_000;

  private static final int MAX_INSTANTS = 300_000;
  private static final long MAX_STEPS = 20_000_000;
  private static final int PAGE = 500;
  private static final int MAX_SLOTS = 100_000;

  private final JobStore.Reader reader;
  private final Slots slots;
  private final DueTimes dueTimes;
  private final Instant from;
  private final Instant to;
  private final long step;
  private final long[] runs;
  private final long[] frequent;
  private final Map<Schedule, List<Instant>> known = new HashMap<>();
  private int computed;
  private long steps;

  TimelineReader(
      JobStore.Reader reader,
      Slots slots,
      DueTimes dueTimes,
      Instant from,
      Instant to,
      Duration step) {
    this.reader = reader;
    this.slots = slots;
    this.dueTimes = dueTimes;
    this.from = from;
    this.to = to;
    this.step = step.toMillis();
    this.runs = new long[(int) Math.ceilDiv(Duration.between(from, to).toMillis(), this.step)];
    this.frequent = new long[runs.length];
  }

  /// Reads the timeline of a namespace, or of all namespaces if it is null.
  Timeline read(@Nullable NamespaceName namespace) {
    JobFilter recurring =
        new JobFilter(
            ACTIVE, true, Map.of(), Set.of(), null, Set.of(), false, namespace, null, null);
    long first = slots.of(from);
    long last = slots.of(to.minusMillis(1));
    List<JobStore.SlotLoad> loads =
        namespace == null
            ? reader.slots(first, last, MAX_SLOTS)
            : reader.openExecutions().slots(namespace, first, last, MAX_SLOTS);
    loads.forEach(load -> add(runs, slots.start(load.slot()), load.entries()));
    long after = 0;
    int jobs = 0;
    List<Job> page = reader.jobs(recurring, after, PAGE, PageBuilder.FIRST_READ_BYTES).items();
    while (!page.isEmpty() && jobs < MAX_JOBS && computed < MAX_INSTANTS) {
      if (!add(page)) {
        break;
      }
      jobs += page.size();
      after = page.getLast().number();
      page = reader.jobs(recurring, after, PAGE, PageBuilder.FIRST_READ_BYTES).items();
    }
    return new Timeline(
        from, Duration.ofMillis(step), boxed(runs), boxed(frequent), page.isEmpty());
  }

  /// Counts the executions of some jobs; returns false if the step limit was reached first.
  private boolean add(List<Job> jobs) {
    WorkMeter request = WorkMeter.current();
    WorkMeter limited =
        new WorkMeter() {
          @Override
          public void charge(int more) {
            request.charge(more);
            steps += more;
            if (steps > MAX_STEPS) {
              throw new CancellationException();
            }
          }

          @Override
          public void loaded(long bytes) {
            request.loaded(bytes);
          }
        };
    try {
      ScopedValue.where(WorkMeter.CURRENT, limited).run(() -> jobs.forEach(this::add));
      return true;
    } catch (CancellationException e) {
      return false;
    }
  }

  private static List<Long> boxed(long[] counts) {
    return LongStream.of(counts).boxed().toList();
  }

  private void add(long[] counts, Instant at, long count) {
    Instant shown = at.isBefore(from) ? from : at;
    if (shown.isBefore(to)) {
      counts[(int) (Duration.between(from, shown).toMillis() / step)] += count;
    }
  }

  private void add(Job job) {
    Instant next = job.nextDue();
    if (next == null || !next.isBefore(to)) {
      return;
    }
    JobSpec spec = job.spec();
    List<Instant> all =
        isCommon(spec) ? known.computeIfAbsent(spec.schedule(), _ -> within(spec)) : within(spec);
    long[] counts = all.size() * 2 > runs.length ? frequent : runs;
    all.stream().filter(due -> due.isAfter(next)).forEach(due -> add(counts, due, 1));
  }

  /// Returns whether all jobs with this schedule are due at the same instants. A `~` in a cron
  /// expression resolves to a different time for each job.
  private static boolean isCommon(JobSpec spec) {
    return spec.exclude().equals(JobExclusions.NOTHING)
        && spec.bounds().equals(Bounds.NONE)
        && (spec.edit() == null || spec.edit().begins() == null)
        && !(spec.schedule() instanceof Schedule.Cron cron && cron.expression().contains("~"));
  }

  private List<Instant> within(JobSpec spec) {
    List<Instant> within = new ArrayList<>();
    Instant last = from.minusMillis(1);
    DueSource.Search search = dueTimes.search(spec);
    while (computed < MAX_INSTANTS) {
      computed++;
      Instant after = last;
      Instant due = UnknownZones.nextOr(after, () -> search.next(after));
      if (due == null || !due.isAfter(last) || !due.isBefore(to)) {
        return within;
      }
      within.add(due);
      last = due;
    }
    return within;
  }
}
