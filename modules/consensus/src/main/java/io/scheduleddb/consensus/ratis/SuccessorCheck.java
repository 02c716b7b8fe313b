package io.scheduleddb.consensus.ratis;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.log.MemberStatus;
import io.scheduleddb.api.log.Peer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;

/// Checks that a voter can take over, before a leadership transfer suspends calls and writes.
///
/// A status can't reveal a failure that happened a moment ago, so the successor must also
/// acknowledge a new, empty entry. That entry has a second purpose: Ratis learns a restarted
/// follower's position only from entries, and the transfer needs that position. Thread-safe.
public final class SuccessorCheck {
  private static final Duration ACKNOWLEDGMENT_TIMEOUT = Duration.ofSeconds(2);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(2);

  private final RaftServer.Division division;
  private final Function<RaftPeerId, MemberStatus> status;
  private final Runnable appendEmptyEntry;

  /// @param status returns a member's current status; may block briefly
  public SuccessorCheck(
      RaftServer.Division division,
      Function<RaftPeerId, MemberStatus> status,
      Runnable appendEmptyEntry) {
    this.division = division;
    this.status = status;
    this.appendEmptyEntry = appendEmptyEntry;
  }

  /// Throws a [ProblemException] of kind `UNAVAILABLE` unless this node is the leader.
  void requireLeadership() {
    if (!division.getInfo().isLeaderReady()) {
      throw failure(Problem.Kind.UNAVAILABLE, "this node is not the leader");
    }
  }

  /// Returns the first of the candidates that can take over. If none can, throws a
  /// [ProblemException] of kind `CONFLICT` that names the causes.
  RaftPeerId firstFit(List<RaftPeerId> candidates) {
    requireStableMembership();
    List<String> causes = new ArrayList<>();
    List<RaftPeerId> eligible = new ArrayList<>();
    for (RaftPeerId candidate : candidates) {
      String obstacle = obstacle(candidate);
      if (obstacle == null) {
        eligible.add(candidate);
      } else {
        causes.add(Peer.nodeOf(candidate.toString()) + " " + obstacle);
      }
    }
    if (!eligible.isEmpty()) {
      appendEmptyEntry.run();
    }
    long index = division.getRaftLog().getNextIndex() - 1;
    long deadline = System.nanoTime() + ACKNOWLEDGMENT_TIMEOUT.toNanos();
    for (RaftPeerId candidate : eligible) {
      if (acknowledges(candidate, index, deadline)) {
        return candidate;
      }
      causes.add(
          "%s did not acknowledge a log entry within %d s"
              .formatted(Peer.nodeOf(candidate.toString()), ACKNOWLEDGMENT_TIMEOUT.toSeconds()));
    }
    requireLeadership();
    throw failure(
        Problem.Kind.CONFLICT,
        causes.isEmpty() ? "there is no other voter" : String.join("; ", causes));
  }

  private void requireStableMembership() {
    if (SuccessorElection.isChangingMembers(division)) {
      throw failure(Problem.Kind.UNAVAILABLE, "a membership change is in progress");
    }
  }

  private @Nullable String obstacle(RaftPeerId candidate) {
    RaftConfiguration members = division.getRaftConf();
    if (members.getPeer(candidate) == null) {
      return "is not a voter";
    }
    return switch (status.apply(candidate)) {
      case DOWN -> "is down";
      case BEHIND -> "is far behind the leader";
      case LOW_DISK -> "is short of disk space";
      case UP, UNKNOWN -> null;
    };
  }

  private boolean acknowledges(RaftPeerId candidate, long index, long deadlineNanos) {
    while (true) {
      requireLeadership();
      var progress = FollowerProgress.of(division.getInfo()).get(candidate.toString());
      if (progress != null && progress.matchIndex() >= index) {
        return true;
      }
      if (System.nanoTime() - deadlineNanos > 0) {
        return false;
      }
      if (Thread.currentThread().isInterrupted()) {
        throw failure(Problem.Kind.UNAVAILABLE, "the thread was interrupted");
      }
      LockSupport.parkNanos(this, POLL_INTERVAL.toNanos());
    }
  }

  private static ProblemException failure(Problem.Kind kind, String reason) {
    return new ProblemException(kind, "cannot transfer leadership: " + reason);
  }
}
