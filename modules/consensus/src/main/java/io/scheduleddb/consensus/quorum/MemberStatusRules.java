package io.scheduleddb.consensus.quorum;

import io.scheduleddb.api.log.MemberStatus;
import io.scheduleddb.consensus.leadership.IndexHistory;
import io.scheduleddb.consensus.leadership.Leadership;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Decides on the leader which [MemberStatus] each member has.
///
/// A member must respond both over Raft, which commits entries, and over the link, which confirms
/// reads and the fence window. Silence proves nothing if the leader hasn't been asking for long
/// enough, because it is new or its process was paused. Nor does it if the leader reaches no
/// majority, because the fault may then be its own. Thread-safe.
final class MemberStatusRules {
  /// A member is down after this long without a response, which is six polls.
  static final Duration MAX_SILENCE = Duration.ofSeconds(3);

  /// A longer time between two decisions means that this node was paused.
  private static final Duration MAX_INTERVAL = Duration.ofSeconds(2);

  private final LongSupplier nanoTime;
  private final Map<String, Long> observedSinceNanos = new HashMap<>();
  private final IndexHistory commits = new IndexHistory(MemberHealthWatch.MAX_LAG);
  private long lastTerm = Leadership.NONE;
  private long lastDecisionNanos;

  /// What the leader knows about a member, which may be the leader itself.
  ///
  /// @param silence the longer of the times since its last responses over Raft and over the link;
  ///   null unless it has responded over both in this term
  /// @param applied the last log index that it is known to have applied
  record Observation(
      String peer, boolean votes, @Nullable Duration silence, long applied, boolean isLowOnDisk) {
    private boolean responds() {
      return silence != null && silence.compareTo(MAX_SILENCE) < 0;
    }
  }

  MemberStatusRules(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /// Returns the statuses by peer ID. Must be called twice a second, also on a follower, so that a
  /// new leader knows which entries are old.
  ///
  /// @param term the term in which this node leads, or [Leadership#NONE]
  /// @param members empty unless this node leads
  synchronized Map<String, MemberStatus> decide(
      long term, long commitIndex, List<Observation> members) {
    long now = nanoTime.getAsLong();
    if (term != lastTerm || now - lastDecisionNanos > MAX_INTERVAL.toNanos()) {
      observedSinceNanos.clear();
    }
    lastTerm = term;
    lastDecisionNanos = now;
    observedSinceNanos.keySet().retainAll(members.stream().map(Observation::peer).toList());
    long dueIndex = commits.advance(commitIndex, now);
    boolean reachesMajority = reachesMajority(members);
    return members.stream()
        .collect(
            Collectors.toUnmodifiableMap(
                Observation::peer,
                member -> {
                  long since = observedSinceNanos.computeIfAbsent(member.peer, _ -> now);
                  boolean hadTime = now - since >= MAX_SILENCE.toNanos();
                  return status(member, dueIndex, hadTime && reachesMajority);
                }));
  }

  private static boolean reachesMajority(List<Observation> members) {
    List<Observation> voters = members.stream().filter(Observation::votes).toList();
    return voters.stream().filter(Observation::responds).count() > voters.size() / 2;
  }

  private static MemberStatus status(Observation member, long dueIndex, boolean silenceCounts) {
    if (!member.responds()) {
      return silenceCounts ? MemberStatus.DOWN : MemberStatus.UNKNOWN;
    }
    if (member.isLowOnDisk) {
      return MemberStatus.LOW_DISK;
    }
    return member.applied < dueIndex ? MemberStatus.BEHIND : MemberStatus.UP;
  }
}
