package io.scheduleddb.scheduler.sharing;

import io.scheduleddb.scheduler.sharing.CallMessages.Ask;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// A node that makes calls for this one, as this one knows it. Not thread-safe.
final class DelegateNode {
  /// How long a helper that has nothing to do waits for an answer.
  private static final long IDLE = 10_000_000_000L;

  /// The same for one that needs to be told that it may still start calls.
  static final long RENEWAL = 500_000_000L;

  /// Whoever hasn't been heard for so long isn't there.
  private static final long SILENCE = 1_000_000_000L;

  /// Whoever hasn't been heard for so long won't be. A node that is short of processor time may be
  /// silent for longer than it may start calls, and still report all that it has made.
  private static final long GONE = 4_000_000_000L;

  final String node;
  final long process;
  final DelegationSession session;

  /// The calls that it has.
  final Map<Long, SharedCall> calls = new HashMap<>();

  private List<Long> aborted = new ArrayList<>();
  private long round;
  private int places;
  private long heard;

  /// Until when it may start calls.
  private long leased;

  /// An answer that waits for something to say.
  private @Nullable CompletableFuture<byte[]> held;

  private long heldSince;

  DelegateNode(String node, long process, DelegationSession session, long now) {
    this.node = node;
    this.process = process;
    this.session = session;
    this.leased = now;
  }

  /// Notes that it has asked; false when it doesn't wait for the answer any more.
  boolean heard(Ask ask, long now) {
    if (ask.round() < round) {
      return false;
    }
    round = ask.round();
    places = ask.places();
    heard = now;
    return true;
  }

  /// How many more calls it takes.
  int free(long now) {
    return held != null || now - heard < SILENCE ? places - calls.size() : 0;
  }

  /// An answer goes out.
  void leased(long until) {
    leased = Math.max(leased, until);
  }

  /// Whether the same process asks as before.
  boolean is(Ask ask) {
    return node.equals(ask.node()) && process == ask.process();
  }

  /// Whether it may start a call that it has.
  boolean mayStart(long now) {
    return !calls.isEmpty() && now - leased < 0;
  }

  /// Until when it may start a call that it has.
  long startsUntil() {
    return calls.isEmpty() ? 0 : leased;
  }

  /// Whether it can't start any call that it has, and says nothing.
  boolean isGone(long now) {
    return held == null && now - leased >= 0 && now - heard >= GONE;
  }

  void hold(CompletableFuture<byte[]> answer, long now) {
    held = answer;
    heldSince = now;
  }

  /// The answer that waits, which is the caller's to give from now on; null when there is none.
  @Nullable CompletableFuture<byte[]> release() {
    CompletableFuture<byte[]> answer = held;
    held = null;
    return answer;
  }

  boolean isHeld() {
    return held != null;
  }

  /// When the answer that waits is due at the latest.
  long heldUntil() {
    return heldSince + (calls.isEmpty() ? IDLE : RENEWAL);
  }

  void abort(long number) {
    aborted.add(number);
  }

  /// What it is still to be told to break off.
  List<Long> takeAborted() {
    List<Long> all = aborted;
    aborted = new ArrayList<>();
    return all;
  }
}
