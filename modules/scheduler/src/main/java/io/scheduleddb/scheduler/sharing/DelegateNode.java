package io.scheduleddb.scheduler.sharing;

import io.scheduleddb.scheduler.sharing.CallMessages.Ask;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// The leader's view of a node that makes calls for it. Times are in nanoseconds. Not thread-safe.
final class DelegateNode {
  /// How long the request of an idle delegate waits for a response.
  private static final long IDLE = 10_000_000_000L;

  /// How long a request waits if the delegate has calls and needs its lease renewed.
  static final long RENEWAL = 500_000_000L;

  /// A delegate that has been silent for this long gets no new calls.
  private static final long SILENCE = 1_000_000_000L;

  /// A delegate that has been silent for this long is lost. This is longer than a lease, because a
  /// node that is short of CPU can be silent past its lease and still report its results.
  private static final long GONE = 4_000_000_000L;

  final String node;
  final long process;
  final DelegationSession session;

  /// Its calls, by number.
  final Map<Long, SharedCall> calls = new HashMap<>();

  private List<Long> aborted = new ArrayList<>();
  private long round;
  private int places;
  private long heard;

  /// The end of its lease.
  private long leased;

  /// The response to a request that is waiting for work.
  private @Nullable CompletableFuture<byte[]> held;

  private long heldSince;

  DelegateNode(String node, long process, DelegationSession session, long now) {
    this.node = node;
    this.process = process;
    this.session = session;
    this.leased = now;
  }

  /// Notes a request. Returns false if the request is from an earlier round.
  boolean heard(Ask ask, long now) {
    if (ask.round() < round) {
      return false;
    }
    round = ask.round();
    places = ask.places();
    heard = now;
    return true;
  }

  /// Returns how many more calls it can take.
  int free(long now) {
    return held != null || now - heard < SILENCE ? places - calls.size() : 0;
  }

  /// Extends its lease when a response is sent.
  void leased(long until) {
    leased = Math.max(leased, until);
  }

  /// Returns whether a request comes from this delegate's process.
  boolean is(Ask ask) {
    return node.equals(ask.node()) && process == ask.process();
  }

  /// Returns whether it may still start one of its calls.
  boolean mayStart(long now) {
    return !calls.isEmpty() && now - leased < 0;
  }

  /// Returns until when it may start one of its calls, or 0 if it has none.
  long startsUntil() {
    return calls.isEmpty() ? 0 : leased;
  }

  /// Returns whether its lease has expired and it has been silent for too long.
  boolean isGone(long now) {
    return held == null && now - leased >= 0 && now - heard >= GONE;
  }

  void hold(CompletableFuture<byte[]> answer, long now) {
    held = answer;
    heldSince = now;
  }

  /// Removes and returns the pending response, which the caller must complete; null if there is
  /// none.
  @Nullable CompletableFuture<byte[]> release() {
    CompletableFuture<byte[]> answer = held;
    held = null;
    return answer;
  }

  boolean isHeld() {
    return held != null;
  }

  /// Returns the deadline of the pending response.
  long heldUntil() {
    return heldSince + (calls.isEmpty() ? IDLE : RENEWAL);
  }

  void abort(long number) {
    aborted.add(number);
  }

  /// Removes and returns the numbers of the calls that it has yet to abort.
  List<Long> takeAborted() {
    List<Long> all = aborted;
    aborted = new ArrayList<>();
    return all;
  }
}
