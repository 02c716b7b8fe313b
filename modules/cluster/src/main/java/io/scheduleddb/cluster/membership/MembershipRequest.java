package io.scheduleddb.cluster.membership;

import io.scheduleddb.api.cluster.PeerLink;
import io.scheduleddb.api.cluster.PeerLink.JoinRequest;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// A request to the leader to change the membership or the leadership.
public sealed interface MembershipRequest {
  /// Returns the key by which duplicate requests are merged. It is a verb phrase, such as "remove
  /// n2", because error messages also use it.
  String key();

  /// Sends this request to the leader at `address` and waits for the result.
  void forward(PeerLink link, String address, Duration timeout);

  /// Adds a node, or updates its HTTP address.
  record Add(JoinRequest request) implements MembershipRequest {
    @Override
    public String key() {
      return "add " + request.peer().id();
    }

    @Override
    public void forward(PeerLink link, String address, Duration timeout) {
      link.join(address, request, timeout);
    }
  }

  /// Removes a member by node name or peer ID.
  record Remove(String id) implements MembershipRequest {
    @Override
    public String key() {
      return "remove " + id;
    }

    @Override
    public void forward(PeerLink link, String address, Duration timeout) {
      link.remove(address, id, timeout);
    }
  }

  /// Transfers the leadership to a node, or to any suitable node if `id` is null.
  record Lead(@Nullable String id) implements MembershipRequest {
    @Override
    public String key() {
      return "transfer leadership to " + (id == null ? "any other node" : id);
    }

    @Override
    public void forward(PeerLink link, String address, Duration timeout) {
      link.lead(address, id, timeout);
    }
  }
}
