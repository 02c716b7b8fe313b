package io.scheduleddb.cluster.peer;

import io.scheduleddb.api.cluster.PeerStatus;
import java.util.List;

/// The result of requesting the status of the node at an address.
public sealed interface PeerObservation {
  /// The node responded. Its status may be stale.
  record Response(String address, PeerStatus status) implements PeerObservation {}

  /// The node did not respond with a status.
  record Silence(String address, String reason) implements PeerObservation {
    /// Returns the text for user-facing messages.
    public String text() {
      return address + " (" + reason + ")";
    }
  }

  /// Returns the responses among `observations`.
  static List<Response> responses(List<PeerObservation> observations) {
    return observations.stream()
        .filter(Response.class::isInstance)
        .map(Response.class::cast)
        .toList();
  }

  /// Returns the observations without a response.
  static List<Silence> silences(List<PeerObservation> observations) {
    return observations.stream()
        .filter(Silence.class::isInstance)
        .map(Silence.class::cast)
        .toList();
  }
}
