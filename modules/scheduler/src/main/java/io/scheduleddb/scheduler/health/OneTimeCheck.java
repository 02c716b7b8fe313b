package io.scheduleddb.scheduler.health;

import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.log.IncidentCommand.OverdueGroup;
import io.scheduleddb.api.log.IncidentCommand.ReportBacklog;
import io.scheduleddb.api.store.HealthStore;
import io.scheduleddb.scheduler.notification.NotificationRules;
import io.scheduleddb.scheduler.step.StepRecords;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Finds the overdue executions of one-time jobs during one check.
///
/// Those with an inherited limit can be millions. They get no record each: a queue's report covers
/// all that were overdue by its time, and the next one is sent only if another has become overdue.
final class OneTimeCheck {
  /// Executions with further destinations are reported one by one.
  private static final int MAX_DESTINATIONS_PER_QUEUE = 16;

  /// The limit for the queues that are counted, and for those that the search skips.
  private static final int MAX_QUEUES = 1_000;

  /// How long a queue isn't examined again, for each of its executions, and at most.
  private static final Duration REST_PER_EXECUTION = Duration.ofMillis(10);

  private static final Duration MAX_REST = ReportBacklog.MIN_INTERVAL;

  /// The executions of a queue that take a check a few seconds.
  private static final int LARGE_BACKLOG = 6_000;

  private static final class Backlog {
    final NotificationRules rules;
    final Duration limit;
    final Instant reportedUntil;
    final Map<String, OverdueGroup> groups = new TreeMap<>();
    final Set<String> withNews = new TreeSet<>();
    long examined;

    Backlog(NotificationRules rules, Duration limit, @Nullable Instant reportedUntil) {
      this.rules = rules;
      this.limit = limit;
      this.reportedUntil = Objects.requireNonNullElse(reportedUntil, Instant.MIN);
    }
  }

  private final Instant now;
  private final Deadlines deadlines;
  private final Map<String, Instant> restingUntil;
  private final Set<String> skipped;
  private final Map<String, Backlog> backlogs = new TreeMap<>();
  private boolean hasLargeBacklog;

  /// @param restingUntil the queues that checks skip for a while because of their size; this check
  ///   updates it
  OneTimeCheck(Instant now, Deadlines deadlines, Map<String, Instant> restingUntil) {
    this.now = now;
    this.deadlines = deadlines;
    this.restingUntil = restingUntil;
    restingUntil.values().removeIf(deadlines::hasPassed);
    this.skipped = new HashSet<>(restingUntil.keySet());
  }

  /// Returns the queues whose executions with an inherited limit need no further examination.
  Set<String> skippedQueues() {
    return skipped;
  }

  /// Returns whether it is counting a large queue, which later checks leave to it.
  boolean hasLargeBacklog() {
    return hasLargeBacklog;
  }

  /// Returns whether an execution must be reported by itself, and otherwise counts it if it is
  /// overdue.
  boolean isReportedAlone(OpenExecution open) {
    Job job = open.job();
    String queue = HealthStore.queueOf(job);
    boolean isInherited = job.spec().notifications().overdueAfter() == null;
    if (isInherited && skipped.contains(queue)) {
      return false;
    }
    Backlog known = backlogs.get(queue);
    NotificationRules rules =
        known == null ? NotificationRules.of(job, open.reader()) : known.rules.forJob(job);
    Duration limit = rules.overdueAfter();
    if (limit == null || !limit.isPositive()) {
      skip(queue, isInherited);
      return false;
    }
    Backlog backlog = isInherited ? backlog(open, rules, limit) : null;
    String address = rules.address(true);
    if (address == null
        || (isInherited
            && (backlog == null || StepRecords.parentOf(open.reader().notes(), job) != null))) {
      return false;
    }
    Instant at = open.overdueAt(limit, now);
    return deadlines.hasPassed(at)
        && (backlog == null
            || (!count(open.entry(), at, address, backlog) && at.isAfter(backlog.reportedUntil)))
        && open.reader().notes().note(job.number(), open.entry().due(), ExecutionNote.OVERDUE)
            == null;
  }

  /// Returns null if the queue has been reported within the last hour.
  private @Nullable Backlog backlog(OpenExecution open, NotificationRules rules, Duration limit) {
    String queue = HealthStore.queueOf(open.job());
    Backlog backlog = backlogs.get(queue);
    if (backlog == null) {
      backlog = new Backlog(rules, limit, open.reader().health().reportedUntil(queue, limit));
      if (backlogs.size() == MAX_QUEUES) {
        backlogs.values().removeIf(each -> each.withNews.isEmpty());
      }
      if (!deadlines.hasPassed(backlog.reportedUntil.plus(ReportBacklog.MIN_INTERVAL))
          || backlogs.size() == MAX_QUEUES) {
        skip(queue, true);
        return null;
      }
      backlogs.put(queue, backlog);
    }
    if (++backlog.examined == LARGE_BACKLOG) {
      restingUntil.put(queue, now.plus(MAX_REST));
      hasLargeBacklog = true;
    }
    return backlog;
  }

  private void skip(String queue, boolean isInherited) {
    if (isInherited && skipped.size() < MAX_QUEUES) {
      skipped.add(queue);
    }
  }

  /// Returns false if the queue has too many destinations.
  private static boolean count(
      SlotEntry entry, Instant overdueAt, String address, Backlog backlog) {
    if (backlog.groups.size() == MAX_DESTINATIONS_PER_QUEUE
        && !backlog.groups.containsKey(address)) {
      return false;
    }
    backlog.groups.merge(
        address,
        new OverdueGroup(entry.job(), entry.due(), 1),
        (all, one) -> {
          OverdueGroup oldest = one.due().isBefore(all.due()) ? one : all;
          return new OverdueGroup(oldest.job(), oldest.due(), all.count() + 1);
        });
    if (overdueAt.isAfter(backlog.reportedUntil)) {
      backlog.withNews.add(address);
    }
    return true;
  }

  /// Ends the check, and returns the reports.
  List<ReportBacklog> finish() {
    List<ReportBacklog> reports = new ArrayList<>();
    backlogs.forEach((queue, backlog) -> {
      Duration rest =
          Collections.min(List.of(REST_PER_EXECUTION.multipliedBy(backlog.examined), MAX_REST));
      if (backlog.examined >= LARGE_BACKLOG) {
        restingUntil.put(queue, now.plus(rest));
      }
      backlog.groups.keySet().retainAll(backlog.withNews);
      if (!backlog.groups.isEmpty()) {
        reports.add(
            new ReportBacklog(queue, backlog.limit, now, List.copyOf(backlog.groups.values())));
      }
    });
    return reports;
  }
}
