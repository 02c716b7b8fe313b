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
  private boolean over;
  private boolean doomed;
  private boolean deletedById;
  private final Set<Long> deletedInBulk = new HashSet<>();
  private boolean disturbed;
  private long revision;

  /// Returns the history of a job that a delayed request recreated after its deletion. Other
  /// earlier requests may be delayed, too.
  RequestHistory anew() {
    RequestHistory anew = new RequestHistory();
    anew.createdBy.addAll(createdBy);
    anew.cancelAsked = cancelAsked;
    anew.doomed = doomed;
    anew.deletedById = deletedById;
    anew.replaced = replaced;
    anew.triggered = triggered;
    anew.disturbed = true;
    return anew;
  }

  /// Records a create request at a node whose time is `clock`.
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
    doomed = true;
    deletedById = true;
  }

  /// A bulk action has selected the job with this number for deletion.
  public void askBulkDelete(long number) {
    doomed = true;
    deletedInBulk.add(number);
  }

  /// Returns whether a request may delete the job with this number.
  public boolean mayDelete(long number) {
    return deletedById || deletedInBulk.contains(number);
  }

  /// Records that a user or a 410 response may change the job's course from now on.
  public void disturb() {
    disturbed = true;
  }

  public List<Instant> createdBy() {
    return createdBy;
  }

  /// Records a replace request. It may take effect at any time and revive a finished job.
  public void askReplacement() {
    replaced = true;
    disturbed = true;
    over = false;
  }

  /// Records a redelivery or backfill request. It may take effect at any time and revive a finished
  /// one-time job.
  public void askAmends() {
    disturbed = true;
    over = false;
  }

  /// Records a trigger request. It may take effect at any time, revive a finished job, and give a
  /// one-time job another due time.
  public void askTrigger() {
    triggered = true;
    replaced = true;
    disturbed = true;
    over = false;
  }

  /// Returns whether the job may have been cancelled, even if it was replaced later.
  public boolean mayBeCancelled() {
    return cancelAsked != null;
  }

  /// Returns the time of the first cancel request, or null if there was none.
  public @Nullable Instant cancelAsked() {
    return cancelAsked;
  }

  /// Returns whether the job may have been replaced.
  public boolean replaced() {
    return replaced;
  }

  /// Returns whether a trigger was requested.
  public boolean triggered() {
    return triggered;
  }

  public void reply(Reply reply) {
    switch (reply) {
      case Reply.Stored(Job job, boolean _) -> acknowledge(job);
      case Reply.Cancelled(Job job, boolean inFlight) -> {
        acknowledge(job);
        over |= !inFlight && !replaced;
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

  public boolean over() {
    return over;
  }

  /// Returns whether the job may have been deleted.
  public boolean doomed() {
    return doomed;
  }

  public boolean disturbed() {
    return disturbed;
  }
}
