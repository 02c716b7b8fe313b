package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.lease.LeaseRequest;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.LeaseCommand;
import io.scheduleddb.api.log.LogEntry;
import io.scheduleddb.testkit.model.LeaseModel;
import io.scheduleddb.testkit.model.SeenLease;
import io.scheduleddb.testkit.simulation.SimulatedCluster;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Checks polls that stand by. One that has closed or ended is never logged, and any other at most
/// once, unless its worker repeats it. Its leases reach the worker with the response or with that
/// of a repetition, even if the node or the leader fails in between, so they cost no attempt.
public final class StandbyPollsLoseNothing extends Promise {
  private final SimulatedCluster cluster;
  private final LeaseRecorder recorder;
  private final Set<LeaseRequest> unrepeated = new HashSet<>();
  private final Set<LeaseRequest> closed = new HashSet<>();

  public StandbyPollsLoseNothing(SimulatedCluster cluster, LeaseRecorder recorder) {
    this.cluster = cluster;
    this.recorder = recorder;
  }

  public void standsBy(LeaseRequest request) {
    unrepeated.add(request);
  }

  /// Records that a poll has closed or ended without having been chosen.
  public void closed(LeaseRequest request) {
    closed.add(request);
  }

  public void repeated(LeaseRequest request) {
    unrepeated.remove(request);
  }

  /// Checks a response, after which the worker no longer repeats the poll.
  ///
  /// @param entries how many entries were committed when the node began to respond
  public void answered(LeaseRequest request, int entries, List<GrantedLease> leases) {
    LeaseModel model = recorder.catchUp();
    List<SeenLease> owed =
        model
            .open()
            .filter(lease -> request.equals(lease.request) && lease.id.fence() < entries)
            // The lease of a job that has lost its handler can't be passed on.
            .filter(lease -> model.job(lease.id.job()).spec().equals(lease.spec))
            .toList();
    for (SeenLease lease : owed) {
      check(
          leases.stream()
              .anyMatch(it -> it.job().equals(lease.spec.id()) && it.due().equals(lease.id.due())),
          "a lease never reached its worker",
          lease,
          request);
    }
  }

  /// Checks the whole log.
  public void finished() {
    Set<LeaseRequest> logged = new HashSet<>();
    for (LogEntry entry : cluster.committed()) {
      for (Command command : entry.commands()) {
        if (command.unwrapped() instanceof LeaseCommand.TakeLeases(LeaseRequest request, _)) {
          check(!closed.contains(request), "a closed poll was logged", request);
          check(
              logged.add(request) || !unrepeated.contains(request),
              "a poll was chosen twice",
              request);
        }
      }
    }
  }
}
