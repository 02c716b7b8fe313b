package io.scheduleddb.cluster.peer;

import static java.util.stream.Collectors.joining;

import io.scheduleddb.api.cluster.PeerLink.JoinRequest;
import io.scheduleddb.api.cluster.PeerStatus;
import io.scheduleddb.api.cluster.PeerStatus.Stage;
import io.scheduleddb.api.log.Peer;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What one peer scan revealed about the cluster that this node belongs to or is joining.
public final class PeerScan {
  private final String self;
  private final UUID cluster;
  private final List<PeerObservation> observations;
  private final List<PeerObservation.Response> members;

  public PeerScan(JoinRequest request, List<PeerObservation> observations) {
    this.self = request.peer().id();
    this.cluster = request.cluster();
    this.observations = observations;
    this.members =
        PeerObservation.responses(observations).stream()
            .filter(each -> cluster.equals(each.status().cluster()))
            .filter(each -> each.status().stage() == Stage.MEMBER)
            .filter(each -> !each.status().peer().id().equals(self))
            .toList();
  }

  /// Returns the HTTP addresses of the leaders that the other members report.
  List<String> leaderAddresses() {
    return members.stream().map(each -> each.status().leader()).filter(Objects::nonNull).toList();
  }

  /// Returns the address of a leader or, if no leader responded, of a member that can forward a
  /// request to the leader.
  public @Nullable String joinAddress() {
    return Stream.concat(leaders(), members.stream().filter(m -> m.status().leader() != null))
        .map(PeerObservation.Response::address)
        .findFirst()
        .orElse(null);
  }

  /// Explains why [#joinAddress] is null.
  public String noJoinAddressReason() {
    for (PeerObservation.Response each : PeerObservation.responses(observations)) {
      PeerStatus other = each.status();
      if (!cluster.equals(other.cluster()) && other.peer().httpAddress().equals(other.leader())) {
        return ("cluster %s has no leader%s, but %s leads cluster %s. If you have recovered or restored"
                + " that node, stop %s and move its data aside, so that it joins. Keep that data until"
                + " you have checked the jobs")
            .formatted(cluster, this, other.peer().node(), other.cluster(), Peer.nodeOf(self));
      }
    }
    if (members.isEmpty()) {
      return "no member of cluster %s has responded yet%s".formatted(cluster, this);
    }
    return "nodes (%s) belong to cluster %s but know no leader%s. %s"
        .formatted(
            members.stream().map(PeerObservation.Response::address).collect(joining(", ")),
            cluster,
            this,
            recoveryAdvice());
  }

  /// Never advises deleting data. A node that lists members has a log, but one that lists none may
  /// merely not have opened its log yet.
  private String recoveryAdvice() {
    String survivors =
        members.stream()
            .map(PeerObservation.Response::status)
            .filter(each -> !each.members().isEmpty())
            .map(each -> each.peer().node())
            .distinct()
            .sorted()
            .collect(joining(", "));
    if (survivors.isEmpty()) {
      return "Keep every data directory: a node that is down or starting may have the last copy."
          + " Start the missing members, or restore a backup if all their data is permanently lost";
    }
    return ("Keep the data of %s, which may be the last copy, and start the missing members. If a"
            + " majority has permanently lost its data, stop the most up-to-date survivor and run"
            + " `scheduled-db recover` on it")
        .formatted(survivors);
  }

  /// Returns the peer ID of the leader if the leader doesn't list this node as a member. Returns
  /// null if this node is listed, or if the scan didn't find exactly one leader.
  public @Nullable String leaderThatExcludes() {
    List<PeerStatus> all = leaders().map(PeerObservation.Response::status).toList();
    List<String> ids = all.stream().map(each -> each.peer().id()).distinct().toList();
    return ids.size() == 1 && all.stream().noneMatch(each -> each.members().contains(self))
        ? ids.getFirst()
        : null;
  }

  private Stream<PeerObservation.Response> leaders() {
    return members.stream()
        .filter(each -> each.status().peer().httpAddress().equals(each.status().leader()));
  }

  /// Returns the unresponsive addresses as text to append to a message, or an empty string if there
  /// are none.
  @Override
  public String toString() {
    String reasons =
        PeerObservation.silences(observations).stream()
            .map(PeerObservation.Silence::text)
            .collect(joining(", "));
    return reasons.isEmpty() ? "" : "; not responding: " + reasons;
  }
}
