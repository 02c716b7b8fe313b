package io.scheduleddb.testkit.model;

import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.log.Reply;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The requests that users made for one job, and the responses.
public final class RequestHistory {
  private final List<Instant> createdBy = new ArrayList<>();
  private @Nullable Instant cancelAsked;
  private boolean replaced;
  private boolean triggered;
  private boolean acknowledged;
  private boolean cancelConfirmed;
  private boolean mayBeDeleted;
  private boolean deletedById;
  private final Set<Long> deletedInBulk = new HashSet<>();
  private boolean disturbed;
  private long revision;

  /// Returns a history for a new job with the same id. It is needed when a delayed request creates
  /// the job again after it was deleted. Earlier requests are copied to the new history, because
  /// they may also be delayed and then affect the new job.
  RequestHistory recreated() {
    RequestHistory recreated = new RequestHistory();
    recreated.createdBy.addAll(createdBy);
    recreated.cancelAsked = cancelAsked;
    recreated.mayBeDeleted = mayBeDeleted;
    recreated.deletedById = deletedById;
    recreated.replaced = replaced;
    recreated.triggered = triggered;
    recreated.disturbed = true;
    return recreated;
  }

  /// Records a create request. `clock` is the time on the node that received it.
  public void askCreation(Instant clock) {
    createdBy.add(clock);
  }

  /// Records a cancel request, which may take effect at any time.
  public void askCancel(Instant now) {
    cancelAsked = cancelAsked == null ? now : cancelAsked;
    disturbed = true;
  }

  /// Records a delete request, which may take effect at any time.
  public void askDelete() {
    mayBeDeleted = true;
    deletedById = true;
  }

  /// Records that a bulk action has selected the job with this number for deletion.
  public void askBulkDelete(long number) {
    mayBeDeleted = true;
    deletedInBulk.add(number);
  }

  /// Returns whether a request may delete the job with this number.
  public boolean mayDelete(long number) {
    return deletedById || deletedInBulk.contains(number);
  }

  /// Records that a user request or a 410 response may interfere with the job's schedule from now
  /// on. Checkers accept more outcomes for such a job.
  public void markScheduleAffected() {
    disturbed = true;
  }

  public List<Instant> createdBy() {
    return createdBy;
  }

  /// Records a replace request. It may take effect at any time and revive a finished job.
  public void askReplacement() {
    replaced = true;
    disturbed = true;
    cancelConfirmed = false;
  }

  /// Records a redelivery or backfill request. It may take effect at any time and revive a finished
  /// one-time job.
  public void askRedelivery() {
    disturbed = true;
    cancelConfirmed = false;
  }

  /// Records a trigger request. It may take effect at any time, revive a finished job, and give a
  /// one-time job another due time.
  public void askTrigger() {
    triggered = true;
    replaced = true;
    disturbed = true;
    cancelConfirmed = false;
  }

  /// Returns whether the job may have been cancelled, even if it was replaced later.
  public boolean mayBeCancelled() {
    return cancelAsked != null;
  }

  /// Returns the time of the first cancel request, or null if there was none.
  public @Nullable Instant cancelAsked() {
    return cancelAsked;
  }

  /// Returns whether the job may have been replaced. A trigger request also counts as a
  /// replacement.
  public boolean replaced() {
    return replaced;
  }

  /// Returns whether a trigger was requested.
  public boolean triggered() {
    return triggered;
  }

  public void reply(Reply reply) {
    switch (reply) {
      case Reply.Stored(Job job, boolean _, _) -> acknowledge(job);
      case Reply.Cancelled(Job job, boolean inFlight) -> {
        acknowledge(job);
        cancelConfirmed |= !inFlight && !replaced;
      }
      case Reply.Changed(Job job) -> acknowledge(job);
      default -> {}
    }
  }

  private void acknowledge(Job job) {
    acknowledged = true;
    see(job);
  }

  /// Records an observed revision. Later reads must not return an older one.
  public void see(Job job) {
    revision = Math.max(revision, job.revision());
  }

  public long revision() {
    return revision;
  }

  public boolean acknowledged() {
    return acknowledged;
  }

  public boolean cancelConfirmed() {
    return cancelConfirmed;
  }

  /// Returns whether the job may have been deleted.
  public boolean mayBeDeleted() {
    return mayBeDeleted;
  }

  public boolean disturbed() {
    return disturbed;
  }
}
