package io.scheduleddb.cluster.membership;

import io.scheduleddb.api.log.ClusterView;
import io.scheduleddb.api.log.HistoryCommand;
import io.scheduleddb.api.log.Replicator;
import io.scheduleddb.cluster.node.ClusterOptions;
import org.jspecify.annotations.Nullable;

/// A node's membership components while its log is running. They maintain the node's membership.
/// They also execute membership changes if the node is the leader, and otherwise forward the
/// changes to the leader. Thread-safe.
public final class RunningMembership {
  private final Replicator replicator;
  private final ClusterJoiner joiner;
  private final MembershipController controller;
  private final MembershipForwarder forwarder;
  private final MembershipLoop loop;
  private final ClusterOptions options;

  /// @param loop started and closed by this object
  public RunningMembership(
      Replicator replicator,
      ClusterJoiner joiner,
      MembershipController controller,
      MembershipForwarder forwarder,
      MembershipLoop loop,
      ClusterOptions options) {
    this.replicator = replicator;
    this.joiner = joiner;
    this.controller = controller;
    this.forwarder = forwarder;
    this.loop = loop;
    this.options = options;
  }

  public void start() {
    loop.start();
  }

  public ClusterView view() {
    return replicator.view();
  }

  /// Returns what the node is waiting for, or null if it is a member.
  public @Nullable String waitingFor() {
    return joiner.waitingFor();
  }

  /// Starts a comparison of the replicas' content.
  public void check() {
    // Each node reports the result in its cluster view.
    var _ = replicator.submit(new HistoryCommand.CheckContent());
  }

  /// Executes a change and waits for it. Throws a [io.scheduleddb.api.ProblemException] if it
  /// cannot be made.
  public void perform(MembershipRequest request) {
    ClusterView view = view();
    if (view.leads()) {
      var done = controller.submit(request);
      loop.wake();
      MembershipRequestWait.until(done, options.request(), request);
    } else {
      forwarder.forward(request, MemberLookup.leaderAddress(view));
    }
  }

  /// Stops the loop and rejects all queued requests.
  ///
  /// @param reason the message for those requests
  public void close(String reason) {
    loop.close();
    controller.refuse(reason);
  }
}
