package io.scheduleddb.cluster;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.cluster.ClusterService;
import io.scheduleddb.api.cluster.PeerLink.JoinRequest;
import io.scheduleddb.api.cluster.PeerStatus;
import org.jspecify.annotations.Nullable;

/// A node that reports a fixed status and accepts every request without executing it.
///
/// @param full the reason for rejecting join requests, or null to accept them
public record StubClusterService(PeerStatus self, @Nullable String full) implements ClusterService {
  StubClusterService(PeerStatus self) {
    this(self, null);
  }

  @Override
  public @Nullable String waitingFor() {
    return null;
  }

  @Override
  public void join(JoinRequest request) {
    if (full != null) {
      throw new ProblemException(Problem.Kind.UNAVAILABLE, full);
    }
  }

  @Override
  public void remove(String id) {}

  @Override
  public void lead(@Nullable String id) {}

  @Override
  public void check() {}
}
