package io.scheduleddb.consensus.quorum;

import io.scheduleddb.consensus.codec.PeerMessages.PulseResponse;
import io.scheduleddb.consensus.config.ClusterClock;
import io.scheduleddb.consensus.leadership.FormatNegotiation;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;

/// The members' recent responses to this leader's poll. Thread-safe.
public final class MemberResponses {
  /// Responses that are older than this are ignored.
  private static final Duration MAX_AGE = Duration.ofSeconds(3);

  private final RaftServer.Division division;
  private final FormatNegotiation formats;
  private final Map<RaftPeerId, Response> newest = new ConcurrentHashMap<>();
  private final Map<RaftPeerId, Contact> contacts = new ConcurrentHashMap<>();

  /// The last poll to which a member responded, however slowly.
  ///
  /// @param sent the `System.nanoTime` at which the request was sent
  /// @param applied see [PulseResponse#applied]
  record Contact(long sent, long applied) {
    Duration age() {
      return Duration.ofNanos(System.nanoTime() - sent);
    }
  }

  /// @param at the estimated `System.nanoTime` at which the member read its clock
  record Response(PulseResponse pulse, long at) {
    private boolean isFresh() {
      return System.nanoTime() - at < MAX_AGE.toNanos();
    }

    /// Returns how far the member's clock is ahead of `clock`.
    Duration ahead(ClusterClock clock) {
      Instant theirs = pulse.time().plusNanos(System.nanoTime() - at);
      return Duration.between(clock.instant(), theirs);
    }
  }

  public MemberResponses(RaftServer.Division division, FormatNegotiation formats) {
    this.division = division;
    this.formats = formats;
  }

  /// Records a response. If the response was slow, only the contact and the member's log format are
  /// recorded, because the delay makes the reported time too imprecise.
  ///
  /// @param sent the `System.nanoTime` at which the request was sent
  void add(RaftPeerId peer, PulseResponse response, long sent) {
    formats.heard(peer.toString(), response.reads());
    contacts.merge(
        peer, new Contact(sent, response.applied()), (a, b) -> b.sent - a.sent > 0 ? b : a);
    long took = System.nanoTime() - sent;
    if (took < ClusterClock.TOLERANCE.toNanos()) {
      newest.put(peer, new Response(response, sent + took / 2));
    }
  }

  /// Discards the responses of an earlier term.
  void forget() {
    newest.clear();
    contacts.clear();
    formats.begin();
  }

  /// Returns null if the member hasn't responded in this term.
  @Nullable Contact lastContact(RaftPeerId peer) {
    return contacts.get(peer);
  }

  /// Returns the current voters, including this node.
  Collection<RaftPeer> voters() {
    return division.getRaftConf().getCurrentPeers();
  }

  /// Returns the recent responses of `voters`, omitting voters that have none.
  Map<RaftPeerId, Response> of(Collection<RaftPeer> voters) {
    Map<RaftPeerId, Response> fresh = new LinkedHashMap<>();
    for (RaftPeer voter : voters) {
      Response one = newest.get(voter.getId());
      if (one != null && one.isFresh()) {
        fresh.put(voter.getId(), one);
      }
    }
    return fresh;
  }
}
