package io.scheduleddb.api.job;

/// What the store records about a job's declaration; see [Declarations].
public enum DeclarationState {
  /// Nothing. The job's ID or labels can still make it a declaration.
  NONE,
  /// The job is known to be a declaration.
  DECLARED,
  /// The declaration has ended, and its history was purged. It isn't counted as a job.
  MARKER
}
