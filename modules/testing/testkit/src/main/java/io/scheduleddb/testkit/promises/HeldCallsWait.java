package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.CallSender;
import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobFilter;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.store.JobStore;
import java.util.List;

/// Calls can be held back because the key for their secret is missing, or by their namespace's call
/// rate. Such calls use up no attempts, are delivered once the hold ends, and don't block the calls
/// of other namespaces.
public final class HeldCallsWait extends Promise {
  private final NamespaceName held;

  /// Creates the checker for a history in which every job of the namespace `held` is signed.
  public HeldCallsWait(NamespaceName held) {
    this.held = held;
  }

  /// Checks a call that reaches its receiver.
  public void arrived(CallSender.Delivery call) {
    boolean signed = !call.signing().isEmpty();
    check(signed || !call.job().namespace().equals(held), "a call was not signed", call.job());
  }

  /// Checks that the jobs of the other namespaces have completed even though the hold is still in
  /// effect.
  public void checkOtherNamespaces(JobStore.Reader store) {
    for (Job job : jobs(store)) {
      check(
          job.id().namespace().equals(held) || job.status() == JobStatus.COMPLETED,
          "a job is blocked by the held calls of another namespace",
          job.id());
    }
  }

  /// Checks that every job has completed after the hold has ended, and that no attempt failed
  /// because of a missing key.
  public void checkAllNamespaces(JobStore.Reader store) {
    for (Job job : jobs(store)) {
      check(job.status() == JobStatus.COMPLETED, "a held job never completed", job.id());
      for (Execution execution : store.executions(job.number(), null, 1)) {
        for (Attempt attempt : execution.attempts()) {
          String error = attempt.result().errorMessage();
          check(
              error == null || !error.contains("no key"),
              "an attempt failed for a missing key",
              job.id());
        }
      }
    }
  }

  private static List<Job> jobs(JobStore.Reader store) {
    return store.jobs(JobFilter.ALL, 0, Integer.MAX_VALUE);
  }
}
