package io.scheduleddb.consensus.ratis;

import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.log.ClusterView;
import io.scheduleddb.api.log.ClusterView.Member;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/// Detects, on the leader, followers that don't respond over Raft.
///
/// The channel to a follower whose IP address has changed can stay stuck permanently, so it is
/// recreated after every ten seconds of silence. If a follower is still silent after half a minute
/// but has been responding over HTTP for ten seconds, another leader could probably reach it, so
/// this node transfers leadership. The ten seconds of HTTP responses are required because a
/// follower that is just starting, for example after an upgrade, needs time to connect over Raft.
/// Runs on the watchdog thread.
public final class FollowerWatch {
  // The logger name appears in logs, so it is independent of the class name.
  private static final Logger LOG =
      LoggerFactory.getLogger("io.scheduleddb.consensus.FollowerWatch");
  private static final Duration RESET_AFTER = Duration.ofSeconds(10);
  private static final Duration TRANSFER_AFTER = Duration.ofSeconds(30);
  private static final Duration TRANSFER_TIMEOUT = Duration.ofSeconds(3);

  private final Supplier<ClusterView> view;
  private final Channels channels;
  private final Predicate<Member> respondsOverHttp;
  private final Predicate<String> stopped;
  private final Map<String, Duration> silenceAtLastReset = new HashMap<>();
  private final Set<String> responding = new HashSet<>();

  /// The members for which this node has transferred leadership, until it reaches them again.
  private final Set<String> handedOverFor = new HashSet<>();

  /// The actions that the leader can take when a follower doesn't respond.
  public interface Channels {
    /// Recreates the channel to a peer.
    void reset(String peer);

    /// Transfers leadership to the best candidate. Blocks, and throws [ProblemException] on
    /// failure.
    void handOver(Duration timeout);
  }

  /// @param respondsOverHttp tests whether a member responds at its HTTP address; may block for two
  ///   seconds
  /// @param stopped tests whether the member with a peer ID has announced its shutdown
  public FollowerWatch(
      Supplier<ClusterView> view,
      Channels channels,
      Predicate<Member> respondsOverHttp,
      Predicate<String> stopped) {
    this.stopped = stopped;
    this.view = view;
    this.channels = channels;
    this.respondsOverHttp = respondsOverHttp;
  }

  public void look() {
    ClusterView now = view.get();
    if (!now.leads()) {
      silenceAtLastReset.clear();
      responding.clear();
      return;
    }
    for (Member member : now.members()) {
      Duration silent = member.lastContact();
      // A new leader counts the silence from its election, so only an acknowledgment proves
      // contact.
      if (member.matchIndex() > 0 && silent != null && silent.compareTo(RESET_AFTER) < 0) {
        handedOverFor.remove(member.id());
      }
      if (silent == null || silent.compareTo(RESET_AFTER) < 0) {
        silenceAtLastReset.remove(member.id());
        responding.remove(member.id());
      } else if (silent
              .minus(RESET_AFTER)
              .compareTo(silenceAtLastReset.getOrDefault(member.id(), Duration.ZERO))
          >= 0) {
        silenceAtLastReset.put(member.id(), silent);
        act(member, silent);
      }
    }
  }

  private void act(Member member, Duration silent) {
    LOG.atLevel(stopped.test(member.id()) ? Level.INFO : Level.WARN)
        .log(
            "No contact with {} for {} s; reconnecting to {}",
            member.id(),
            silent.toSeconds(),
            member.address());
    channels.reset(member.id());
    if (handedOverFor.contains(member.id())
        || silent.compareTo(TRANSFER_AFTER.minus(RESET_AFTER)) < 0) {
      return;
    }
    if (!respondsOverHttp.test(member)) {
      responding.remove(member.id());
      return;
    }
    if (responding.add(member.id()) || silent.compareTo(TRANSFER_AFTER) < 0) {
      return;
    }
    LOG.warn(
        "{} responds at {} but not over Raft; transferring leadership",
        member.id(),
        member.httpAddress());
    // Transfer only once, or the nodes would take turns forever if none reaches the follower.
    handedOverFor.add(member.id());
    try {
      channels.handOver(TRANSFER_TIMEOUT);
    } catch (ProblemException e) {
      LOG.warn("Leadership transfer failed: {}", e.problem().detail());
    }
  }
}
