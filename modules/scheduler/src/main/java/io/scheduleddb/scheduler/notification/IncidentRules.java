package io.scheduleddb.scheduler.notification;

import io.scheduleddb.api.delivery.Incident;
import io.scheduleddb.api.delivery.Incident.Phase;
import io.scheduleddb.api.delivery.Notification;
import io.scheduleddb.api.delivery.Notification.Kind;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobHealth;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.NotificationDestination;
import io.scheduleddb.api.job.NotificationFormat;
import io.scheduleddb.api.job.NotificationRule;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Stall;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/// Compares a job's state with the one that its destinations have received. The state machine
/// carries out the result, and the leader uses the same rules to find out when it must ask for
/// that.
///
/// A *former* destination is one that the job's rule no longer names. It hears only of the end of
/// its incident.
///
/// @param job null if no job has the ID
/// @param rules null if `job` is
/// @param address that of the current destination, or null. It is costly to compute from `rules`
/// @param jobs looks up a job by its number
/// @param index the log index of new notifications
public record IncidentRules(
    JobId id,
    @Nullable Job job,
    @Nullable NotificationRules rules,
    @Nullable String address,
    LongFunction<@Nullable Job> jobs,
    long index,
    Instant now) {
  private static final Duration FIRST_BACKOFF = Duration.ofMinutes(5);
  private static final Duration MAX_BACKOFF = Duration.ofHours(1);

  /// How long a recovery, or a notification about a one-time job, is repeated.
  private static final Duration MAX_AGE = Duration.ofDays(7);

  /// Alertmanager forgets its alerts when it restarts.
  private static final Duration ALERTMANAGER_REFRESH = Duration.ofHours(1);

  private static final Duration PAGERDUTY_REFRESH = Duration.ofDays(1);
  private static final int MAX_DESTINATIONS = 4;

  public IncidentRules(
      JobId id,
      @Nullable Job job,
      @Nullable NotificationRules rules,
      LongFunction<@Nullable Job> jobs,
      long index,
      Instant now) {
    this(id, job, rules, rules == null ? null : rules.address(true), jobs, index, now);
  }

  /// Returns the incidents after an event for the job's current destination. An event that is no
  /// worse than the last one only updates the details, unless it is another pause.
  public List<Incident> raised(List<Incident> stored, Notification event) {
    Incident known = current(stored);
    List<Incident> all = new ArrayList<>(stored);
    all.remove(known);
    if (known == null) {
      all.add(Incident.of(id, event, now));
    } else if (known.isOver()
        || event.kind() == Kind.PAUSED
        || severity(event) > severity(known.latest())
        || event.place().job() != known.latest().place().job()) {
      all.add(known.with(event));
    } else if (severity(event) == severity(known.latest())) {
      all.add(known.with(event.logged(known.latest().place().index(), known.latest().at())));
    } else {
      all.add(known);
    }
    return all;
  }

  /// Returns the incidents that the job should have, that of its current destination first.
  public List<Incident> reconciled(List<Incident> stored) {
    List<Incident> all =
        stored.stream()
            .map(this::withResultOfCarrier)
            .map(this::closedIfJobIsGone)
            .map(each -> redirected(each, stored))
            .filter(this::isNeeded)
            .toList();
    Notification trouble = trouble();
    Incident known = current(all);
    if (trouble != null
        && (known == null || known.isOver() || severity(trouble) > severity(known.latest()))) {
      all = raised(all, trouble);
    } else if (trouble != null && known != null && isOutdatedReminder(known, trouble)) {
      all = all.stream().map(each -> each.equals(known) ? known.with(trouble) : each).toList();
    }
    Set<String> addresses = new HashSet<>();
    return all.stream()
        .sorted(
            Comparator.comparing(this::isFormer)
                .thenComparing(Incident::changedAt, Comparator.reverseOrder()))
        .filter(each -> addresses.add(each.address()))
        .limit(MAX_DESTINATIONS)
        .toList();
  }

  /// Returns when the next notification of an incident is due, or [Instant#MAX].
  public Instant sendAt(Incident incident) {
    if (incident.phase() == Phase.QUEUED
        || incident.phase() == Phase.SENDING
        || (isFormer(incident) && !incident.isOver())) {
      return Instant.MAX;
    }
    if (hasNews(incident)) {
      return now;
    }
    if (job != null
        && job.status() == JobStatus.PAUSED
        && incident.latest().kind() == Kind.OVERDUE) {
      return Instant.MAX;
    }
    if (incident.phase() == Phase.UNDELIVERED) {
      Duration backoff = FIRST_BACKOFF.multipliedBy(1L << Math.clamp(incident.rounds() - 1, 0, 10));
      return incident.changedAt().plus(Collections.min(List.of(backoff, MAX_BACKOFF)));
    }
    return Collections.min(List.of(refreshAt(incident), remindAt(incident)));
  }

  /// Returns when an alerting service gets its open alert again, or [Instant#MAX].
  private Instant refreshAt(Incident incident) {
    Notification.Place place = incident.latest().place();
    if (job == null || !JobHealth.needsAttention(job) || !place.isRecurringAlert()) {
      return Instant.MAX;
    }
    boolean isPagerDuty = place.destination().format() == NotificationFormat.PAGERDUTY;
    return incident.changedAt().plus(isPagerDuty ? PAGERDUTY_REFRESH : ALERTMANAGER_REFRESH);
  }

  /// Returns when `repeat_interval` repeats a delivered notification, or [Instant#MAX].
  private Instant remindAt(Incident incident) {
    Duration interval = rules == null ? null : rules.repeatInterval();
    return interval == null || incident.phase() != Phase.DELIVERED || trouble() == null
        ? Instant.MAX
        : incident.changedAt().plus(interval);
  }

  /// Returns whether a reminder is due that would repeat worse trouble than the job still has, such
  /// as a pause that has ended.
  private boolean isOutdatedReminder(Incident incident, Notification trouble) {
    return severity(trouble) < severity(incident.latest())
        && !hasNews(incident)
        && !remindAt(incident).isAfter(now);
  }

  /// Returns whether no notification with the latest state has been queued.
  public static boolean hasNews(Incident incident) {
    Notification sent = incident.sent();
    return sent == null
        || incident.latest().place().index() > sent.place().index()
        || severity(incident.latest()) != severity(sent);
  }

  private static int severity(Notification notification) {
    return switch (notification.kind()) {
      case RECOVERED, ACKNOWLEDGED, CLOSED, COMPLETED, MERGED, DROPPED -> 0;
      case OVERDUE, BACKLOG -> 1;
      case FAILED, MISSED -> 2;
      case PAUSED -> 3;
    };
  }

  /// Returns the notification that the job's health calls for, or null.
  private @Nullable Notification trouble() {
    if (job == null || rules == null || !JobHealth.needsAttention(job)) {
      return null;
    }
    Stall stall = job.healthRecord().stall();
    Instant failedDue = job.healthRecord().failedDue();
    Outcome last = job.streak().last();
    if (stall != null && stall.reason() == JobHealth.Reason.PAUSED) {
      return event(Kind.PAUSED, stall.due(), job.streak().failures() == 0 ? null : last);
    }
    if (failedDue != null
        && job.healthRecord().failuresSinceSuccess(job.streak()) >= rules.after()) {
      return event(last == Outcome.MISSED ? Kind.MISSED : Kind.FAILED, failedDue, last);
    }
    return stall != null
            && stall.notifies()
            && !NotificationRule.NEVER_OVERDUE.equals(rules.overdueAfter())
        ? event(Kind.OVERDUE, stall.due(), null)
        : null;
  }

  /// Returns a notification for the current destination, or null if there is none.
  public @Nullable Notification event(Kind kind, Instant due, @Nullable Outcome outcome) {
    Notification.Place place = currentPlace(due);
    return place == null || job == null
        ? null
        : new Notification(place, kind, outcome, job.streak().failures(), now);
  }

  private Incident withResultOfCarrier(Incident incident) {
    if (incident.phase() == Phase.DELIVERED || incident.carrier() == 0) {
      return incident;
    }
    Job carrier = jobs.apply(incident.carrier());
    if (carrier != null && !carrier.status().isFinal()) {
      // A user may have redelivered it.
      return incident.phase() == Phase.SENDING ? incident : incident.sending(carrier.number(), now);
    }
    boolean isDelivered = carrier != null && carrier.status() == JobStatus.COMPLETED;
    return isDelivered || incident.phase() == Phase.SENDING
        ? incident.ended(isDelivered, now)
        : incident;
  }

  private Incident closedIfJobIsGone(Incident incident) {
    Notification latest = incident.latest();
    boolean isGone =
        job == null
            || job.number() != latest.place().job()
            || (!incident.isOver() && (isMoot(job, latest) || !job.spec().schedule().recurring()));
    return isGone && latest.kind() != Kind.CLOSED && latest.place().isRecurringAlert()
        ? incident.with(new Notification(latest.place(), Kind.CLOSED, null, 0, now))
        : incident;
  }

  /// Returns whether a job has ended in a way that leaves nothing to repair. A marker is never
  /// purged, so its incidents expire instead.
  private boolean isMoot(Job job, Notification latest) {
    return job.status() == JobStatus.CANCELLED
        || (job.isDeclarationMarker() && latest.at().plus(MAX_AGE).isBefore(now))
        || (job.status().isFinal() && latest.kind() == Kind.OVERDUE);
  }

  /// Passes an undelivered notification to the corrected destination, if [#trouble] doesn't.
  private Incident redirected(Incident incident, List<Incident> stored) {
    boolean isFinal =
        incident.isOver()
            ? incident.latest().kind() != Kind.CLOSED
            : job != null && JobHealth.of(job) == null;
    Notification.Place place =
        isFinal
                && incident.phase() == Phase.UNDELIVERED
                && !hasNews(incident)
                && current(stored) == null
            ? currentPlace(now)
            : null;
    return place == null || !(isReplaced(incident) || !incident.latest().place().isRecurringAlert())
        ? incident
        : Incident.of(id, incident.latest().to(place), now);
  }

  private boolean isNeeded(Incident incident) {
    Notification latest = incident.latest();
    boolean isOutstanding =
        (hasNews(incident) || incident.phase() != Phase.DELIVERED)
            && latest.at().plus(MAX_AGE).isAfter(now);
    if (latest.kind() == Kind.CLOSED) {
      return isOutstanding && incident.sent() != null;
    }
    if (job == null || job.number() != latest.place().job()) {
      return false;
    }
    if (!incident.isOver() && isMoot(job, latest)) {
      return hasNews(incident) && !isFormer(incident);
    }
    if (!job.spec().schedule().recurring() && !incident.isOver()) {
      return isOutstanding
          && (latest.outcome() == null
              ? !job.status().isFinal()
              : job.status() != JobStatus.COMPLETED);
    }
    if (incident.isOver()) {
      return isOutstanding
          && !(isFormer(incident)
              && currentPlace(now) == null
              && !latest.place().isRecurringAlert());
    }
    return !isFormer(incident)
        || (!isReplaced(incident) && (latest.place().isRecurringAlert() || incident.rounds() == 0));
  }

  /// Returns whether the current destination is the incident's receiver with other options.
  private boolean isReplaced(Incident incident) {
    Notification.Place place = currentPlace(now);
    NotificationDestination former = incident.latest().place().destination();
    return place != null
        && place.destination().url().equals(former.url())
        && Objects.equals(place.destination().routingKey(), former.routingKey());
  }

  /// Returns the incident of the job's current destination, or null.
  public @Nullable Incident current(List<Incident> incidents) {
    return incidents.stream().filter(each -> !isFormer(each)).findFirst().orElse(null);
  }

  private boolean isFormer(Incident incident) {
    return !incident.address().equals(address);
  }

  private Notification.@Nullable Place currentPlace(Instant due) {
    return job == null ? null : NotificationRules.place(address, true, job, due, index);
  }
}
