package io.scheduleddb.testkit.model;

import io.scheduleddb.api.delivery.CallSender;
import io.scheduleddb.api.delivery.Notification;
import io.scheduleddb.api.job.JobNotifications;
import io.scheduleddb.api.job.NotificationDestination;
import io.scheduleddb.api.job.NotificationRule;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A notification or digest that the log has given to a job, and what has become of it.
public final class SentNotification {

  private final Notification.Place place;
  private final long firstIndex;
  private long finishedIndex = Long.MAX_VALUE;
  private @Nullable SeenNotification seen;
  private boolean reportsDroppedTimes;
  private boolean accepted;
  private boolean rejected;
  private boolean redelivered;

  /// @param place that of the last notification that it stands for
  /// @param firstIndex the log index of the first one
  SentNotification(Notification.Place place, long firstIndex) {
    this.place = place;
    this.firstIndex = firstIndex;
  }

  void arrive(CallSender.Delivery call, int status) {
    seen = SeenNotification.of(call);
    reportsDroppedTimes = SeenNotification.reportsDroppedTimes(call);
    accepted |= status / 100 == 2;
    rejected |= status == 404 || status == 410;
  }

  void finish(long index) {
    finishedIndex = index;
  }

  void redeliver() {
    redelivered = true;
  }

  public Notification.Place place() {
    return place;
  }

  /// Returns what its receiver has seen. It must have arrived.
  public SeenNotification seen() {
    return Objects.requireNonNull(seen);
  }

  /// Returns whether it has one of these events.
  public boolean is(String... events) {
    return List.of(events).contains(seen().event());
  }

  /// Returns whether it is the event `missed` of a job that hasn't failed.
  public boolean reportsDroppedTimes() {
    return reportsDroppedTimes;
  }

  /// Returns whether it stands for something that was queued within a range of the log, inclusive.
  public boolean isQueuedBetween(long from, long to) {
    return firstIndex <= to && place.index() >= from;
  }

  /// Returns whether it is about one job alone.
  public boolean names(JobHistory job) {
    return !is("digest") && place.job() == job.created().number();
  }

  /// Returns whether a job's `on_failure` or `on_success` has caused it, or it is a digest that
  /// could include what that rule causes. No digest can include the alerts of a recurring job.
  public boolean mayReport(JobHistory job, boolean failures) {
    JobNotifications rules = job.spec().notifications();
    NotificationRule rule = failures ? rules.onFailure() : rules.onSuccess();
    NotificationDestination destination = seen().destination();
    if (rule == null || place.isAboutFailures() != failures) {
      return false;
    }
    return names(job)
        || (is("digest")
            && place.namespace().equals(job.id().namespace())
            && destination.equals(rule.destination())
            && !(job.recurring() && destination.format().opensAlerts()));
  }

  /// Returns whether it was queued at or after a log index, and has been accepted.
  public boolean isAcceptedSince(long index) {
    return accepted && place.index() >= index;
  }

  /// Returns whether it was in flight throughout a range of the log.
  public boolean spans(long from, long to) {
    return firstIndex <= from && finishedIndex >= to;
  }

  /// Returns whether a call has been answered with a success.
  public boolean isAccepted() {
    return accepted;
  }

  /// Returns whether a call has been answered with an error that ends the retries.
  public boolean isRejected() {
    return rejected;
  }

  /// Returns whether a user has redelivered it.
  public boolean isRedelivered() {
    return redelivered;
  }

  @Override
  public String toString() {
    return "%d-%d finished %d accepted %b rejected %b %s"
        .formatted(
            firstIndex,
            place.index(),
            finishedIndex,
            accepted,
            rejected,
            seen == null ? place : seen);
  }
}
