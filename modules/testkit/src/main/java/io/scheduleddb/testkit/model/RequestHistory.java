package io.scheduleddb.testkit.model;

import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.log.Reply;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// What users asked of one job, and were told of it.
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

  /// Of a job that was deleted, and created anew by a request that was late: what was asked before
  /// may be late, too.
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

  /// A user asks for the job, at a node whose clock shows `clock`.
  public void askCreation(Instant clock) {
    createdBy.add(clock);
  }

  /// A cancel is asked for, and may take effect at any time.
  public void askCancel(Instant now) {
    cancelAsked = cancelAsked == null ? now : cancelAsked;
    disturbed = true;
  }

  /// A delete is asked for, and may take effect at any time.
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

  /// A user, or a receiver that is gone, may change the course of the job from now on.
  public void disturb() {
    disturbed = true;
  }

  public List<Instant> createdBy() {
    return createdBy;
  }

  /// Another job is asked for in the place of this one, and may take it at any time: then one that
  /// was over may go on.
  public void askReplacement() {
    replaced = true;
    disturbed = true;
    over = false;
  }

  /// Something of its past is to be made up for, and may be at any time: then a one-time job that
  /// was over may go on.
  public void askAmends() {
    disturbed = true;
    over = false;
  }

  /// A delivery beside the schedule is asked for, and may take effect at any time: then one that
  /// was over may go on, and a one-time job has another instant.
  public void askTrigger() {
    triggered = true;
    replaced = true;
    disturbed = true;
    over = false;
  }

  /// Whether a cancel may have ended it, for good or until it was replaced.
  public boolean mayBeCancelled() {
    return cancelAsked != null;
  }

  /// When a cancel was asked for first; null when none was.
  public @Nullable Instant cancelAsked() {
    return cancelAsked;
  }

  /// Whether it may have been another job before.
  public boolean replaced() {
    return replaced;
  }

  /// Whether deliveries beside the schedule were asked for.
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

  /// Whoever looks later must not see less.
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

  /// Whether it may be gone.
  public boolean doomed() {
    return doomed;
  }

  public boolean disturbed() {
    return disturbed;
  }
}
