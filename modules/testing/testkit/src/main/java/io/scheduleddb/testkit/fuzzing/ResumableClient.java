package io.scheduleddb.testkit.fuzzing;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobValues;
import io.scheduleddb.api.service.Services;
import io.scheduleddb.api.step.StoredStep;
import io.scheduleddb.testkit.simulation.SimulatedCluster;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Sends the requests of resumable handlers and their users, each to any node.
record ResumableClient(SimulatedCluster cluster) {
  static JobDraft draft(JobValues job) {
    return new JobDraft(job, null, null, NamespaceName.DEFAULT);
  }

  /// Sends a request without waiting for its response.
  void ask(Function<Services, Object> request) {
    cluster.after(Duration.ZERO, () -> cluster.someNode().await(request));
  }

  /// Repeats a request in the background until it succeeds, and passes its response to `then`.
  <T> void insist(Function<Services, T> request, Consumer<T> then) {
    cluster.after(
        Duration.ZERO,
        () -> {
          T response = cluster.someNode().await(request);
          if (response == null) {
            cluster.after(Duration.ofSeconds(2), () -> insist(request, then));
          } else {
            then.accept(response);
          }
        });
  }

  void report(GrantedLease lease, LeaseReport.Action action) {
    var _ =
        cluster
            .someNode()
            .await(services ->
                services.leases().report(List.of(new LeaseReport(lease.token(), action))));
  }

  /// Returns whether the children are known to exist.
  boolean createChildren(GrantedLease lease, String group, SequencedMap<String, JobDraft> drafts) {
    return cluster
            .someNode()
            .await(services ->
                services
                    .steps()
                    .createChildren(lease.token(), NamespaceName.DEFAULT, group, drafts))
        != null;
  }

  /// Returns the step of a lease that is done and has this name, or null.
  static @Nullable StoredStep done(GrantedLease lease, String name) {
    return Objects.requireNonNull(lease.steps()).steps().stream()
        .filter(step -> step.isDone() && step.name().equals(name))
        .findFirst()
        .orElse(null);
  }
}
