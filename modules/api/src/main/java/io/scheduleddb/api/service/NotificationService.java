package io.scheduleddb.api.service;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobNotifications;
import io.scheduleddb.api.job.NotificationDestination;
import io.scheduleddb.api.job.NotificationFormat;
import io.scheduleddb.api.log.Precondition;
import org.jspecify.annotations.Nullable;

/// Checks and tests notification rules, and acknowledges failures. Methods block, and throw
/// `ProblemException` for a request that they refuse.
public interface NotificationService {
  /// Throws if these notification rules contain a URL that the egress rules don't allow.
  void check(JobNotifications rules);

  /// Returns whether a rule without a URL inherits one for failures. Reads the local store.
  ///
  /// @param namespace null for the rule of a namespace, which inherits only from the server
  /// @param queue the qualified name of a job's queue, or null
  boolean inheritsFailureUrl(@Nullable NamespaceName namespace, @Nullable String queue);

  /// Sends one test notification from this node and waits for the response. Nothing is stored.
  TestResult test(NamespaceName namespace, Subject subject, TestEvent event);

  /// Ends the failure of a recurring job without a success, and resolves its alerts.
  Job acknowledge(JobId id, Precondition expected);

  /// Selects the destination of a test.
  sealed interface Subject {
    /// The rule that applies to a job, which may be inherited.
    record OfJob(JobId id) implements Subject {}

    /// The rule that applies to the jobs of a queue, given by its qualified name.
    record OfQueue(String name) implements Subject {}

    /// The rule that a job inherits if neither the job nor its queue has one.
    record Inherited() implements Subject {}

    /// A destination that isn't stored.
    record Given(NotificationDestination destination) implements Subject {}
  }

  /// The event that a test imitates.
  enum TestEvent {
    /// Uses `on_failure`, and opens an alert.
    FAILED,
    /// Uses `on_failure`, and resolves the alert of an earlier test.
    RECOVERED,
    /// Uses `on_success`.
    COMPLETED
  }

  /// The result of a test.
  ///
  /// @param url the masked URL, or null if a namespace inherited the destination from the cluster.
  ///   In that case, `result` contains no text either.
  record TestResult(NotificationFormat format, @Nullable String url, Attempt.Result result) {}
}
