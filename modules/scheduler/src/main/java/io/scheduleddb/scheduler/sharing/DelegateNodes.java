package io.scheduleddb.scheduler.sharing;

import io.scheduleddb.scheduler.sharing.CallMessages.Ask;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// The nodes that make calls for this one. Not thread-safe.
///
/// A node that has started anew knows nothing of the calls of the process before. Which of two
/// processes is the newer one can't be told: a question can come late, from one that has ended. So
/// the calls of both are kept until they can't be started any more.
final class DelegateNodes {
  private final Map<String, DelegateNode> asking = new HashMap<>();

  /// Those from whose nodes another process has asked since.
  private final List<DelegateNode> replaced = new ArrayList<>();

  private long sessions;

  /// Who asks.
  ///
  /// @param dismiss ends the question of another process of the same node
  DelegateNode of(Ask ask, long epoch, long now, Consumer<DelegateNode> dismiss) {
    DelegateNode known = asking.get(ask.node());
    if (known != null && known.is(ask)) {
      return known;
    }
    DelegateNode helper =
        replaced.stream()
            .filter(each -> each.is(ask))
            .findFirst()
            .orElseGet(() ->
                new DelegateNode(
                    ask.node(), ask.process(), new DelegationSession(epoch, ++sessions), now));
    replaced.remove(helper);
    if (known != null) {
      dismiss.accept(known);
      replaced.add(known);
    }
    asking.put(ask.node(), helper);
    return helper;
  }

  /// One for each node.
  Collection<DelegateNode> asking() {
    return asking.values();
  }

  /// All that may have calls.
  Stream<DelegateNode> all() {
    return Stream.concat(asking.values().stream(), replaced.stream());
  }

  /// Whether any of them has a call. Like [#removeGone] it runs in every step of the dispatcher,
  /// where a stream would cost more than the work.
  boolean haveCalls() {
    return haveCalls(asking.values()) || haveCalls(replaced);
  }

  private static boolean haveCalls(Collection<DelegateNode> helpers) {
    for (DelegateNode helper : helpers) {
      if (!helper.calls.isEmpty()) {
        return true;
      }
    }
    return false;
  }

  /// Removes those that won't be heard of any more, and returns them.
  List<DelegateNode> removeGone(long now) {
    List<DelegateNode> gone = new ArrayList<>();
    for (DelegateNode helper : asking.values()) {
      if (helper.isGone(now)) {
        gone.add(helper);
      }
    }
    for (DelegateNode helper : replaced) {
      if (!helper.mayStart(now)) {
        gone.add(helper);
      }
    }
    for (DelegateNode helper : gone) {
      asking.remove(helper.node, helper);
      replaced.remove(helper);
    }
    return gone;
  }

  void clear() {
    asking.clear();
    replaced.clear();
  }
}
