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

/// On the leader, looks for followers that it doesn't hear of by Raft. The channel to one whose
/// address has changed under its name can stay stuck for good: it is made anew after ten seconds of
/// silence, and every ten seconds from then on. One that is still silent after half a minute, but
/// has been answering otherwise for ten seconds, would reach another leader: this one hands over.
/// One that is only starting, after an upgrade for instance, is given these ten seconds to take
/// part in the log. The watchdog's thread.
public final class FollowerWatch {
  // Logs show this name: it stays when the class gets another.
  private static final Logger LOG =
      LoggerFactory.getLogger("io.scheduleddb.consensus.FollowerWatch");
  private static final Duration SILENT = Duration.ofSeconds(10);
  private static final Duration LOST = Duration.ofSeconds(30);
  private static final Duration HAND_OVER = Duration.ofSeconds(3);

  private final Supplier<ClusterView> view;
  private final Channels channels;
  private final Predicate<Member> answers;
  private final Predicate<String> stopped;
  private final Map<String, Duration> acted = new HashMap<>();
  private final Set<String> answering = new HashSet<>();
  private boolean handedOver;

  /// What can be done about it.
  public interface Channels {
    /// Makes the channel to a peer anew.
    void reset(String peer);

    /// Gives the leadership to whoever is fit; a [ProblemException] when that fails. Blocks.
    void handOver(Duration patience);
  }

  /// @param answers whether a member answers at its HTTP address; may block for two seconds
  /// @param stopped whether the member with a peer id has announced its shutdown
  public FollowerWatch(
      Supplier<ClusterView> view,
      Channels channels,
      Predicate<Member> answers,
      Predicate<String> stopped) {
    this.stopped = stopped;
    this.view = view;
    this.channels = channels;
    this.answers = answers;
  }

  public void look() {
    ClusterView now = view.get();
    if (!now.leads()) {
      acted.clear();
      answering.clear();
      handedOver = false;
      return;
    }
    for (Member member : now.members()) {
      Duration silent = member.lastContact();
      if (silent == null || silent.compareTo(SILENT) < 0) {
        acted.remove(member.id());
        answering.remove(member.id());
      } else if (silent.minus(SILENT).compareTo(acted.getOrDefault(member.id(), Duration.ZERO))
          >= 0) {
        acted.put(member.id(), silent);
        act(member, silent);
      }
    }
  }

  private void act(Member member, Duration silent) {
    LOG.atLevel(stopped.test(member.id()) ? Level.INFO : Level.WARN)
        .log(
            "{} hasn't been heard of for {} s: making a new channel to {}",
            member.id(),
            silent.toSeconds(),
            member.address());
    channels.reset(member.id());
    if (handedOver || silent.compareTo(LOST.minus(SILENT)) < 0) {
      return;
    }
    if (!answers.test(member)) {
      answering.remove(member.id());
      return;
    }
    if (answering.add(member.id()) || silent.compareTo(LOST) < 0) {
      return;
    }
    LOG.warn(
        "{} answers at {}, but not this leader: handing over", member.id(), member.httpAddress());
    // Once a term: if the next leader doesn't reach it either, there would be no end.
    handedOver = true;
    try {
      channels.handOver(HAND_OVER);
    } catch (ProblemException e) {
      LOG.warn("The leadership was not handed over: {}", e.problem().detail());
    }
  }
}
