package io.scheduleddb.scheduler.service;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.ResultPage;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.FarFuture;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobFilter;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.schedule.Calendar;
import io.scheduleddb.api.service.OverviewService;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.scheduler.config.Slots;
import io.scheduleddb.scheduler.coordination.RecentDeliveries;
import io.scheduleddb.scheduler.policy.DueTimes;
import io.scheduleddb.scheduler.statemachine.CalendarTransitions;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Where users ask what many jobs do together.
public final class ReplicatedOverviewService implements OverviewService {
  /// How many entries a search looks at: some 50 ms.
  private static final int MOST = 10_000;

  private static final int BATCH = 256;

  private final CommandClient requests;
  private final Slots slots;
  private final DueTimes dues;
  private final RecentDeliveries deliveries;
  private final InstantSource clock;
  private final Instant started;

  public ReplicatedOverviewService(
      CommandClient requests,
      Slots slots,
      DueTimes dues,
      RecentDeliveries deliveries,
      InstantSource clock) {
    this.requests = requests;
    this.slots = slots;
    this.dues = dues;
    this.deliveries = deliveries;
    this.clock = clock;
    this.started = clock.instant();
  }

  @Override
  public ResultPage<Job, DuePlace> upcoming(
      JobFilter filter,
      Instant from,
      Instant to,
      @Nullable DuePlace after,
      int limit,
      Consistency consistency) {
    requests.catchUp(consistency);
    Instant end = to.isBefore(FarFuture.IN_LINE) ? to : FarFuture.IN_LINE;
    DuePlace place = after == null ? new DuePlace(from, Long.MIN_VALUE, Instant.EPOCH) : after;
    List<Job> found = new ArrayList<>();
    long room = PageBuilder.AT_ONCE;
    for (int seen = 0; seen < MOST; seen += BATCH) {
      List<JobStore.DueJob> batch = requests.reader().coming(entry(place), BATCH, PageBuilder.PART);
      for (JobStore.DueJob each : batch) {
        SlotEntry entry = each.entry();
        Job job = each.job();
        if (!entry.at().isBefore(end)) {
          return new ResultPage<>(found, null);
        }
        place = new DuePlace(entry.at(), entry.job(), entry.due());
        // Retries and what makes up for the past have entries, too.
        if (entry.due().equals(job.nextDue())
            && filter.shows(job, () -> requests.reader().nextRetry(job.number()) != null)) {
          found.add(job);
          room -= job.spec().length();
        }
        if (found.size() == limit || room < 0) {
          return new ResultPage<>(found, place);
        }
      }
      if (batch.isEmpty()) {
        return new ResultPage<>(found, null);
      }
    }
    return new ResultPage<>(found, place);
  }

  private SlotEntry entry(DuePlace place) {
    return new SlotEntry(slots.of(place.at()), place.at(), place.job(), place.due(), 0);
  }

  @Override
  public int count(JobFilter filter, int most, Consistency consistency) {
    requests.catchUp(consistency);
    return requests.reader().count(filter, most);
  }

  @Override
  public Activity activity() {
    return deliveries.since(started, clock.instant());
  }

  @Override
  public Timeline timeline(Instant from, Instant to, Duration step, Consistency consistency) {
    requests.catchUp(consistency);
    return new TimelineReader(requests.reader(), slots, dues, from, to, step).read();
  }

  @Override
  public List<LocalDate> excludedDays(String name, int year, Consistency consistency) {
    requests.catchUp(consistency);
    Calendar calendar = requests.reader().calendars().calendar(name);
    if (calendar == null) {
      throw new ProblemException(Problem.Kind.NOT_FOUND, CalendarTransitions.missing(name));
    }
    boolean own = !calendar.exclusions().isInJobZone();
    ZoneId zone = ZoneId.of(own ? calendar.exclusions().zone() : "UTC");
    return LocalDate.of(year, 1, 1)
        .datesUntil(LocalDate.of(year + 1, 1, 1))
        .filter(day ->
            dues.excludes(name, zone.getId(), day.atTime(LocalTime.NOON).atZone(zone).toInstant()))
        .toList();
  }
}
