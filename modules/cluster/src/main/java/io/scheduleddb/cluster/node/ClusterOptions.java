package io.scheduleddb.cluster.node;

import io.scheduleddb.api.Invariant;
import java.time.Duration;
import java.util.List;

/// The limits and timeouts of this module.
///
/// @param round the interval between peer scans during cluster formation
/// @param look how long a scan waits for responses; a response that arrives later counts toward the
///   next scan
/// @param maxPeers the maximum number of addresses per scan; the rest count as unresponsive
/// @param step the interval between membership checks
/// @param change the timeout for one membership change, after which the change is retried. Most of
///   this time is needed for a new member to catch up
/// @param request how long a request from a user or node may take, including its wait in the queue
///   and the change itself
/// @param retry how long such a request is retried while it cannot be served; longer than an
///   election
/// @param maxRequests the maximum number of requests queued at the leader; each blocks a thread
/// @param contact how recently a member must have been in contact to count as reachable; a few
///   heartbeats
/// @param steady how long the platform must report a node as gone, or a leader must omit this node
///   from its member list, before the report is trusted. This is longer than a leader can stay in
///   office without a majority
public record ClusterOptions(
    Duration round,
    Duration look,
    int maxPeers,
    Duration step,
    Duration change,
    Duration request,
    Duration retry,
    int maxRequests,
    Duration contact,
    Duration steady) {

  /// The options that the server uses.
  public static final ClusterOptions DEFAULT =
      new ClusterOptions(
          Duration.ofMillis(300),
          Duration.ofSeconds(1),
          128,
          Duration.ofSeconds(1),
          Duration.ofSeconds(20),
          Duration.ofSeconds(30),
          Duration.ofSeconds(8),
          64,
          Duration.ofSeconds(3),
          Duration.ofSeconds(10));

  public ClusterOptions {
    for (Duration each : List.of(round, look, step, change, request, retry, contact, steady)) {
      Invariant.check(each.isPositive(), "durations must be positive", each);
    }
    Invariant.check(maxPeers > 0, "maxPeers", maxPeers);
    Invariant.check(maxRequests > 0, "maxRequests", maxRequests);
  }
}
