package io.scheduleddb.testkit.model;

import io.scheduleddb.api.job.Job;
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
  private boolean acknowledged;
  private boolean deleteAsked;
  private boolean deletedById;
  private final Set<Long> deletedInBulk = new HashSet<>();
  private long revision;

  /// Returns a history for a new job with the same id. It is needed when a delayed request creates
  /// the job again after it was deleted. Earlier requests are copied to the new history, because
  /// they may also be delayed and then affect the new job.
  RequestHistory recreated() {
    RequestHistory recreated = new RequestHistory();
    recreated.createdBy.addAll(createdBy);
    recreated.cancelAsked = cancelAsked;
    recreated.deleteAsked = deleteAsked;
    recreated.deletedById = deletedById;
    return recreated;
  }

  /// Records a create request. `clock` is the time on the node that received it.
  public void askCreation(Instant clock) {
    createdBy.add(clock);
  }

  /// Records a cancel request, which may take effect at any time.
  public void askCancel(Instant now) {
    cancelAsked = cancelAsked == null ? now : cancelAsked;
  }

  /// Records a delete request, which may take effect at any time.
  public void askDelete() {
    deleteAsked = true;
    deletedById = true;
  }

  /// Records that a bulk action has selected the job with this number for deletion.
  public void askBulkDelete(long number) {
    deleteAsked = true;
    deletedInBulk.add(number);
  }

  /// Returns whether a request may delete the job with this number.
  public boolean mayDelete(long number) {
    return deletedById || deletedInBulk.contains(number);
  }

  public List<Instant> createdBy() {
    return createdBy;
  }

  /// Returns the time of the first cancel request, or null if there was none.
  public @Nullable Instant cancelAsked() {
    return cancelAsked;
  }

  /// Records a successful response that contains the job.
  public void acknowledge(Job job) {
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

  /// Returns whether a deletion of this id was ever requested. This guides the simulated users;
  /// checkers use [JobLifecycle#isDeleted].
  public boolean deleteAsked() {
    return deleteAsked;
  }
}
