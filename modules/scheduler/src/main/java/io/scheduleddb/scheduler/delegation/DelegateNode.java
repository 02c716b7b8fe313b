package io.scheduleddb.scheduler.delegation;

import io.scheduleddb.scheduler.delegation.CallMessages.Ask;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// The leader's view of a node that makes calls for it. Times are in nanoseconds. Not thread-safe.
final class DelegateNode {
  /// How long the leader holds the long poll of an idle delegate.
  private static final long IDLE = 10_000_000_000L;

  /// How long the leader holds the long poll of a delegate that has calls. The response renews the
  /// delegate's permit.
  static final long RENEWAL = 500_000_000L;

  /// A delegate that has been silent for this long gets no new calls.
  private static final long SILENCE = 1_000_000_000L;

  /// A delegate that has been silent for this long is lost. This is longer than a permit, because a
  /// node that is short of CPU can be silent past its permit and still report its results.
  private static final long GONE = 4_000_000_000L;

  final String node;
  final long process;
  final DelegationSession session;

  /// The calls assigned to the delegate, by number.
  final Map<Long, OfferedCall> calls = new HashMap<>();

  private List<Long> aborted = new ArrayList<>();
  private long round;
  private int capacity;
  private long lastContact;

  /// The end of the delegate's permit.
  private long permittedUntil;

  /// The response to a request that is waiting for work.
  private @Nullable CompletableFuture<byte[]> held;

  private long heldSince;

  DelegateNode(String node, long process, DelegationSession session, long now) {
    this.node = node;
    this.process = process;
    this.session = session;
    this.permittedUntil = now;
  }

  /// Notes a request. Returns false if the request is from an earlier round.
  boolean heard(Ask ask, long now) {
    if (ask.round() < round) {
      return false;
    }
    round = ask.round();
    capacity = ask.capacity();
    lastContact = now;
    return true;
  }

  /// Returns how many more calls the delegate can take.
  int free(long now) {
    return held != null || now - lastContact < SILENCE ? capacity - calls.size() : 0;
  }

  /// Extends the delegate's permit. Called when a response is sent.
  void permittedUntil(long until) {
    permittedUntil = Math.max(permittedUntil, until);
  }

  /// Returns whether a request comes from this delegate's process.
  boolean is(Ask ask) {
    return node.equals(ask.node()) && process == ask.process();
  }

  /// Returns whether the delegate may still start one of its calls.
  boolean mayStart(long now) {
    return !calls.isEmpty() && now - permittedUntil < 0;
  }

  /// Returns the time until which the delegate may start one of its calls, or 0 if it has none.
  long startsUntil() {
    return calls.isEmpty() ? 0 : permittedUntil;
  }

  /// Returns whether the delegate's permit has expired and it has been silent for too long.
  boolean isGone(long now) {
    return held == null && now - permittedUntil >= 0 && now - lastContact >= GONE;
  }

  void hold(CompletableFuture<byte[]> response, long now) {
    held = response;
    heldSince = now;
  }

  /// Removes and returns the pending response, which the caller must complete; null if there is
  /// none.
  @Nullable CompletableFuture<byte[]> takeHeldPoll() {
    CompletableFuture<byte[]> response = held;
    held = null;
    return response;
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

  /// Removes and returns the numbers of the calls that the delegate must be told to abort.
  List<Long> takeAborted() {
    List<Long> all = aborted;
    aborted = new ArrayList<>();
    return all;
  }
}
