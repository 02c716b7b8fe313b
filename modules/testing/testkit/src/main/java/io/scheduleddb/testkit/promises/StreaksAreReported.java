package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.NotificationRule;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.log.ExecutionCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.testkit.model.FailureStreak;
import io.scheduleddb.testkit.model.JobHistory;
import io.scheduleddb.testkit.model.LoggedCommand;
import io.scheduleddb.testkit.model.SentNotification;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;

/// Each failure streak of a recurring job is reported once, unless it passes while an earlier
/// notification is in flight. In the end, the destination has accepted the job's current state, and
/// the alert of a cancelled or deleted job is resolved. The redelivery or backfill of an older run
/// ends no streak.
final class StreaksAreReported extends Promise {

  private static final long NEVER = Long.MAX_VALUE;
  private static final String[] ALARMS = {"failed", "missed", "paused"};

  private final Map<JobHistory, List<Span>> spans = new HashMap<>();

  /// The jobs that are cancelled or deleted now.
  private final Set<JobHistory> cancelled = new HashSet<>();

  /// The log indexes between two of a job's successes, or up to its cancellation or deletion.
  private static final class Span {
    private final long from;
    private long to = NEVER;

    /// Where the failures have certainly reached the rule's `after`.
    private long alarmAt = NEVER;

    private boolean mayAlarm;
    private boolean mayPause;
    private boolean endsWithSuccess;

    /// Whether its success repeats a run that may be older than a failure which the model can't
    /// see, or comes while the server may have paused the job.
    private boolean mayContinue;

    /// Whether the span before it may continue, so that its failures need no new notification.
    private boolean isContinuation;

    Span(long from) {
      this.from = from;
    }

    /// Leaves out its first and last log entry, which it shares with its neighbors.
    boolean surrounds(SentNotification notification) {
      return notification.isQueuedBetween(from + 1, to - 1);
    }

    @Override
    public String toString() {
      return from + "-" + to + " alarm at " + alarmAt;
    }
  }

  @Override
  void logged(LoggedCommand logged, JobHistory history) {
    if (!history.isStored()
        || !history.recurring()
        || history.spec().notifications().onFailure() == null) {
      return;
    }
    long index = logged.position().index();
    List<Span> all = spans.computeIfAbsent(history, _ -> new ArrayList<>(List.of(new Span(index))));
    Span span = all.getLast();
    span.mayPause |= history.mayPause(logged);
    if (reachesAfter(logged, history) && !cancelled.contains(history) && !span.isContinuation) {
      span.alarmAt = Math.min(span.alarmAt, index);
    }
    boolean isRemoved =
        logged.reply() instanceof Reply.Cancelled || logged.reply() instanceof Reply.Deleted;
    if (isRemoved) {
      cancelled.add(history);
    }
    if (isRemoved
        || (FailureStreak.outcome(logged) == Outcome.COMPLETED
            && !history.streak().isOlderThanFailure(logged))) {
      span.to = index;
      span.mayAlarm = mayAlarm(history);
      span.endsWithSuccess = !isRemoved;
      span.mayContinue =
          !isRemoved
              && ((span.mayPause && history.mayBePaused())
                  || (FailureStreak.isRepetition(logged)
                      && (history.streak().hasUncertainFailures() || history.mayExpire())));
      Span next = new Span(index);
      next.isContinuation = span.mayContinue;
      next.mayPause = span.mayContinue && span.mayPause;
      all.add(next);
    }
  }

  @Override
  void recorded(Job job, List<Execution> newest, JobHistory history) {
    if (job.status() != JobStatus.CANCELLED) {
      cancelled.remove(history);
    }
  }

  private static NotificationRule rule(JobHistory history) {
    return Objects.requireNonNull(history.spec().notifications().onFailure());
  }

  private static boolean reachesAfter(LoggedCommand logged, JobHistory history) {
    return FailureStreak.isFailedAttempt(logged)
        && logged.command() instanceof ExecutionCommand.RecordAttempt record
        && !record.entry().cause().origin().isRedeliveryOrBackfill()
        && history.streak().atLeast() + 1 >= rule(history).after();
  }

  private static boolean mayAlarm(JobHistory history) {
    return history.mayHaveFailed(rule(history).after() - history.streak().maxSuperseded());
  }

  @Override
  void drained(List<JobHistory> histories, List<SentNotification> notifications) {
    for (JobHistory history : histories) {
      List<Span> all = spans.get(history);
      if (all != null) {
        all.getLast().mayAlarm = mayAlarm(history);
        List<SentNotification> sent =
            notifications.stream()
                .filter(each -> each.mayReport(history, true) && !each.reportsDroppedTimes())
                .toList();
        checkNoneInvented(all, sent, history);
        checkAlertIsResolved(sent, history);
        // Deleting a job drops its pending notifications.
        if (!history.lifecycle().isDeleted()) {
          all.forEach(span -> checkNotLost(span, notifications, history));
          checkFinalState(all, sent, history);
        }
      }
    }
  }

  /// A notification that was rejected is repeated, so it doesn't use up its cause.
  private void checkNoneInvented(List<Span> all, List<SentNotification> sent, JobHistory history) {
    Set<Span> reported = new HashSet<>();
    Set<Span> recovered = new HashSet<>();
    for (SentNotification each : sent) {
      Predicate<Span> isDuring = span -> each.isQueuedBetween(span.from, span.to);
      Predicate<Span> isCause =
          switch (each.seen().event()) {
            case "digest" -> _ -> true;
            case "failed", "missed" ->
                isDuring.and(span -> span.mayAlarm && (each.isRejected() || reported.add(span)));
            case "paused" -> isDuring.and(span -> span.mayPause);
            case "recovered" ->
                span ->
                    (span.mayAlarm || span.mayPause)
                        && span.to <= each.place().index()
                        && (span.endsWithSuccess || opensAlerts(history))
                        && (each.isRejected() || recovered.add(span));
            default -> _ -> false;
          };
      check(all.stream().anyMatch(isCause), "a notification without a cause", each, all, history);
    }
  }

  /// A job takes over the incident of a deleted job with its ID, and waits for that notification
  /// too.
  private void checkNotLost(Span span, List<SentNotification> all, JobHistory history) {
    Predicate<SentNotification> isOwn = each -> each.mayReport(history, true);
    Predicate<SentNotification> reports =
        isOwn.and(each -> !each.is("recovered") && each.isQueuedBetween(span.from, span.to));
    Predicate<SentNotification> delays =
        isOwn
            .or(each ->
                each.place().isRecurringAlert() && history.id().value().equals(each.seen().job()))
            .and(each -> each.spans(span.alarmAt, span.to));
    check(
        span.alarmAt == NEVER || all.stream().anyMatch(reports.or(delays)),
        "a failure is lost",
        span,
        history,
        all);
  }

  private void checkFinalState(List<Span> all, List<SentNotification> sent, JobHistory history) {
    Span last =
        all.reversed().stream()
            .filter(span ->
                span.alarmAt != NEVER
                    || sent.stream().anyMatch(each -> each.is(ALARMS) && span.surrounds(each)))
            .findFirst()
            .orElse(null);
    if (last == null || last.mayContinue) {
      return;
    }
    if (last.endsWithSuccess) {
      check(
          sent.stream().anyMatch(each -> !each.is(ALARMS) && each.isAcceptedSince(last.to)),
          "a recovery is lost",
          last,
          sent,
          history);
    } else if (!cancelled.contains(history) && last.to == NEVER) {
      check(
          sent.stream().anyMatch(each -> !each.is("recovered") && each.isAcceptedSince(last.from)),
          "a rejected failure isn't repeated",
          last,
          sent,
          history);
    }
  }

  private void checkAlertIsResolved(List<SentNotification> sent, JobHistory history) {
    if (opensAlerts(history) && cancelled.contains(history) && !sent.isEmpty()) {
      check(
          sent.getLast().is("recovered") && sent.getLast().isAccepted(),
          "an alert outlasts its job",
          sent,
          history);
    }
  }

  private static boolean opensAlerts(JobHistory history) {
    return Objects.requireNonNull(rule(history).destination()).format().opensAlerts();
  }
}
