package io.scheduleddb.consensus.leadership;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.LogFormat;
import io.scheduleddb.api.log.Peer;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Determines the [LogFormat] to write: the newest that all members can read.
///
/// Members report the newest format that they can read in their poll responses. A member that
/// hasn't responded counts as reading [LogFormat#OLDEST_WRITTEN], below which the format never is.
/// The log's format rises when the last member has been upgraded. It never falls, because every
/// entry records it, so a member that goes down after the upgrade doesn't block new features.
///
/// Thread-safe.
public final class FormatNegotiation {
  /// How long a new leader waits for all responses before it reports a member as unreachable.
  private static final Duration FIRST_RESPONSE_TIMEOUT = Duration.ofSeconds(3);

  private final Supplier<Collection<String>> others;
  private final Map<String, Integer> reported = new ConcurrentHashMap<>();
  private final Map<String, Integer> joining = new LinkedHashMap<>();
  private volatile int used = LogFormat.OLDEST_WRITTEN;
  private volatile long termStartNanos = System.nanoTime();
  private volatile Leader leader = new Leader(Leadership.NONE, LogFormat.OLDEST_WRITTEN);

  private record Leader(long term, int reads) {}

  /// @param others supplies the peer IDs of all other members
  public FormatNegotiation(Supplier<Collection<String>> others) {
    this.others = others;
  }

  /// Records that the log, or one of its entries, uses this format.
  public synchronized void observe(int format) {
    used = Math.max(used, format);
  }

  /// Records the newest format that the leader of `term` can read.
  public void leads(long term, int reads) {
    leader = new Leader(term, reads);
  }

  /// Discards the formats that members reported in an earlier term.
  public void begin() {
    reported.clear();
    termStartNanos = System.nanoTime();
  }

  /// Records the newest format that a member can read.
  public void heard(String peer, int reads) {
    reported.put(peer, reads);
  }

  /// Returns the format for the next entry. Called only on the leader.
  public int next() {
    if (used < LogFormat.NEWEST) {
      Collection<String> members = others.get();
      int least =
          members.stream()
              .mapToInt(each -> reported.getOrDefault(each, LogFormat.OLDEST_WRITTEN))
              .reduce(LogFormat.NEWEST, Math::min);
      rise(members, least);
    }
    return used;
  }

  private synchronized void rise(Collection<String> members, int least) {
    joining.keySet().removeAll(members);
    used = Math.max(used, joining.values().stream().reduce(least, Math::min));
  }

  /// Returns the current format of the log, as far as this node knows.
  public int used() {
    return used;
  }

  /// Runs `change`, which adds `peer` as a member. Throws instead if `reads`, the newest format
  /// that `peer` can read, is older than the log's format. During the change, the log's format
  /// doesn't rise above `reads`.
  public void admit(String peer, int reads, Runnable change) {
    begin(peer, reads);
    try {
      change.run();
    } catch (ProblemException e) {
      synchronized (this) {
        joining.remove(peer);
      }
      throw e;
    }
  }

  private synchronized void begin(String peer, int reads) {
    if (reads < used) {
      throw new ProblemException(
          Problem.Kind.CONFLICT,
          "%s supports log formats up to %d, but the cluster uses format %d; upgrade it before it joins"
              .formatted(peer, reads, used));
    }
    joining.put(peer, reads);
  }

  /// Returns why this leader can't log `command` in `format`, or null if it can.
  public @Nullable Problem rejectionReason(Command command, int format) {
    // Every command fits the newest format, so skip computing the required format, which is slow.
    int needed = format >= LogFormat.NEWEST ? LogFormat.OLDEST_WRITTEN : LogFormat.of(command);
    return needed <= format ? null : rejectionReason(needed);
  }

  private Problem rejectionReason(int needed) {
    Collection<String> members = others.get();
    List<String> outdatedNodes =
        members.stream().filter(each -> reported.getOrDefault(each, needed) < needed).toList();
    if (!outdatedNodes.isEmpty()) {
      return notUpgraded(names(outdatedNodes), outdatedNodes.size() > 1, needed);
    }
    List<String> silent = members.stream().filter(each -> !reported.containsKey(each)).toList();
    return silent.isEmpty() || System.nanoTime() - termStartNanos < FIRST_RESPONSE_TIMEOUT.toNanos()
        ? Problem.of(Problem.Kind.UNAVAILABLE, "not all members have reported their version yet")
        : Problem.of(
            Problem.Kind.NOT_UPGRADED,
            "%s is unreachable and may run a version that doesn't support this request (log format %d); start or remove it, then retry"
                .formatted(names(silent), needed));
  }

  /// Returns why `command` can't be forwarded to the leader of `term`, or null if it can. A leader
  /// that runs an older version would misread a command in a newer format. Until the leader has
  /// reported its format, the problem is of the kind `UNAVAILABLE`.
  public @Nullable Problem rejectionReason(Command command, long term, String node) {
    Leader known = leader;
    int reads = known.term == term ? known.reads : LogFormat.OLDEST_WRITTEN;
    int needed = reads >= LogFormat.NEWEST ? LogFormat.OLDEST_WRITTEN : LogFormat.of(command);
    if (needed <= reads) {
      return null;
    }
    return known.term == term
        ? notUpgraded(node, false, needed)
        : Problem.of(Problem.Kind.UNAVAILABLE, "the leader has not reported its version yet");
  }

  private static Problem notUpgraded(String nodes, boolean several, int needed) {
    return Problem.of(
        Problem.Kind.NOT_UPGRADED,
        "%s %s a version that doesn't support this request (log format %d); upgrade %s, then retry"
            .formatted(nodes, several ? "run" : "runs", needed, several ? "them" : "it"));
  }

  private static String names(List<String> peers) {
    return String.join(", ", peers.stream().map(Peer::nodeOf).sorted().toList());
  }
}
