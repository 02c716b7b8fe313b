package io.scheduleddb.api.schema;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.job.IdOrigin;
import io.scheduleddb.api.job.JobId;
import org.jspecify.annotations.Nullable;

/// A job as requested by a client. Each field is individually valid, or null if it was omitted.
/// `JobService.create` validates the combination.
///
/// @param fingerprint a digest of the request; required with an `id` or an `idempotencyKey`
/// @param namespace the job's namespace; the names in `values` are already qualified
/// @param isDeclaration whether the sender may repeat the request with each deployment
/// @param isPaused whether the job is paused if the request creates it
public record JobDraft(
    JobValues values,
    @Nullable String fingerprint,
    @Nullable String idempotencyKey,
    NamespaceName namespace,
    boolean hasGeneratedId,
    boolean isDeclaration,
    boolean isPaused) {
  /// Creates a draft whose ID, if it has one, the caller chose.
  public JobDraft(
      JobValues values,
      @Nullable String fingerprint,
      @Nullable String idempotencyKey,
      NamespaceName namespace) {
    this(values, fingerprint, idempotencyKey, namespace, false, false, false);
  }

  /// Returns a copy whose ID a client library has generated.
  public JobDraft withGeneratedId() {
    return new JobDraft(
        values, fingerprint, idempotencyKey, namespace, true, isDeclaration, isPaused);
  }

  /// Returns a copy that is a declaration.
  public JobDraft asDeclaration() {
    return new JobDraft(
        values, fingerprint, idempotencyKey, namespace, hasGeneratedId, true, isPaused);
  }

  /// Returns a copy that creates a paused job.
  public JobDraft paused() {
    return new JobDraft(
        values, fingerprint, idempotencyKey, namespace, hasGeneratedId, isDeclaration, true);
  }

  public IdOrigin idOrigin() {
    return get(JobSchema.ID) == null
        ? IdOrigin.SERVER
        : hasGeneratedId ? IdOrigin.LIBRARY : IdOrigin.CALLER;
  }

  public <T> @Nullable T get(JobField<T> field) {
    return values.get(field);
  }

  public <T> T get(JobField<T> field, T otherwise) {
    return values.get(field, otherwise);
  }

  /// Returns a copy with one field changed.
  public <T> JobDraft with(JobField<T> field, @Nullable T value) {
    return new JobDraft(
        values.copy().set(field, value),
        fingerprint,
        idempotencyKey,
        namespace,
        hasGeneratedId,
        isDeclaration,
        isPaused);
  }

  /// Returns the ID that the client chose, if any.
  public @Nullable JobId id() {
    String id = get(JobSchema.ID);
    return id == null ? null : new JobId(id);
  }

  /// Returns a lower bound for the job's size in the log, in characters.
  public int length() {
    return values.length();
  }
}
