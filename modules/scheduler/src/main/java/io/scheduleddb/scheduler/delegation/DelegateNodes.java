package io.scheduleddb.scheduler.delegation;

import io.scheduleddb.scheduler.delegation.CallMessages.Ask;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// The leader's delegates. Not thread-safe.
///
/// A restarted node knows nothing about the calls of its previous process. The leader can't
/// determine which of two processes is newer, because a request from a dead process can arrive
/// late. It therefore keeps the calls of both until their permits expire.
final class DelegateNodes {
  private final Map<String, DelegateNode> asking = new HashMap<>();

  /// The delegates that were superseded, because another process of the same node has sent a
  /// request since.
  private final List<DelegateNode> replaced = new ArrayList<>();

  private long sessions;

  /// Returns the delegate that sent a request.
  ///
  /// @param failPendingPoll fails the pending request of another process of the same node
  DelegateNode of(Ask ask, long epoch, long now, Consumer<DelegateNode> failPendingPoll) {
    DelegateNode known = asking.get(ask.node());
    if (known != null && known.is(ask)) {
      return known;
    }
    DelegateNode delegate =
        replaced.stream()
            .filter(each -> each.is(ask))
            .findFirst()
            .orElseGet(() ->
                new DelegateNode(
                    ask.node(), ask.process(), new DelegationSession(epoch, ++sessions), now));
    replaced.remove(delegate);
    if (known != null) {
      failPendingPoll.accept(known);
      replaced.add(known);
    }
    asking.put(ask.node(), delegate);
    return delegate;
  }

  /// Returns the current delegate of each node.
  Collection<DelegateNode> asking() {
    return asking.values();
  }

  /// Returns all delegates that may have calls.
  Stream<DelegateNode> all() {
    return Stream.concat(asking.values().stream(), replaced.stream());
  }

  /// Returns whether any delegate has a call. This method and [#removeGone] use loops instead of
  /// streams, because they run in every dispatcher step.
  boolean haveCalls() {
    return haveCalls(asking.values()) || haveCalls(replaced);
  }

  private static boolean haveCalls(Collection<DelegateNode> delegates) {
    for (DelegateNode delegate : delegates) {
      if (!delegate.calls.isEmpty()) {
        return true;
      }
    }
    return false;
  }

  /// Removes and returns the lost delegates.
  List<DelegateNode> removeGone(long now) {
    List<DelegateNode> gone = new ArrayList<>();
    for (DelegateNode delegate : asking.values()) {
      if (delegate.isGone(now)) {
        gone.add(delegate);
      }
    }
    for (DelegateNode delegate : replaced) {
      if (!delegate.mayStart(now)) {
        gone.add(delegate);
      }
    }
    for (DelegateNode delegate : gone) {
      asking.remove(delegate.node, delegate);
      replaced.remove(delegate);
    }
    return gone;
  }

  void clear() {
    asking.clear();
    replaced.clear();
  }
}
