package io.scheduleddb.api.delivery;

import io.scheduleddb.api.job.JobId;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// What one destination has to learn about a job, and how far the delivery has come. It has at most
/// one notification in flight, so an outage of the destination leaves no backlog.
///
/// It is stored under the job's ID, as alerts are. It thus outlasts a deleted job, and a new job
/// with that ID takes it over.
///
/// @param latest the state that the destination should have; its place has the address
/// @param sent the notification that was queued last, or null
/// @param carrier the number of the job that delivers or delivered `sent`, or 0
/// @param rounds how many deliveries in a row have failed
/// @param changedAt when `phase` began
public record Incident(
    JobId job,
    Notification latest,
    @Nullable Notification sent,
    Phase phase,
    long carrier,
    int rounds,
    Instant changedAt) {

  /// The progress of `sent`. The names are stored, so they must never change.
  public enum Phase {
    /// It is among the pending notifications.
    QUEUED,
    SENDING,
    DELIVERED,
    /// Its delivery has failed or hasn't begun. It may have arrived nevertheless.
    UNDELIVERED
  }

  /// Returns an incident of which the destination knows nothing yet.
  public static Incident of(JobId job, Notification latest, Instant now) {
    return new Incident(job, latest, null, Phase.UNDELIVERED, 0, 0, now);
  }

  public String address() {
    return latest.place().address();
  }

  /// Returns whether only its end remains to be reported.
  public boolean isOver() {
    return latest.kind().endsTrouble();
  }

  /// Returns whether `sent` is pending in a range of one recipient's notifications.
  public boolean isQueuedBetween(Notification.Place first, Notification.Place last) {
    return phase == Phase.QUEUED
        && sent != null
        && address().equals(last.address())
        && sent.place().summarizable() == last.summarizable()
        && !first.isBehind(sent.place())
        && !sent.place().isBehind(last);
  }

  public Incident with(Notification newer) {
    return new Incident(job, newer, sent, phase, carrier, rounds, changedAt);
  }

  public Incident queued(Notification notification, Instant now) {
    return new Incident(job, latest, notification, Phase.QUEUED, 0, rounds, now);
  }

  public Incident sending(long number, Instant now) {
    return new Incident(job, latest, sent, Phase.SENDING, number, rounds, now);
  }

  public Incident ended(boolean isDelivered, Instant now) {
    return isDelivered
        ? new Incident(job, latest, sent, Phase.DELIVERED, carrier, 0, now)
        : new Incident(job, latest, sent, Phase.UNDELIVERED, carrier, rounds + 1, now);
  }
}
