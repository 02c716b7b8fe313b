package io.scheduleddb.testkit.model;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;

/// The calls of one job: which ones started, which ones reached the receiver, and how it responded.
public final class CallHistory {
  private final TreeMap<Instant, List<SeenCall>> started = new TreeMap<>();
  private final TreeMap<Instant, List<SeenCall>> arrived = new TreeMap<>();
  private final TreeMap<Instant, List<Integer>> responses = new TreeMap<>();
  private final List<Busy> busy = new ArrayList<>();
  private final Set<Key> lost = new HashSet<>();

  private record Busy(SeenCall call, Instant end) {}

  private record Key(Instant due, int attempt, long fence) {
    static Key of(SeenCall call) {
      return new Key(call.due(), call.attempt(), call.delivery().fence());
    }
  }

  public void start(SeenCall call) {
    started.computeIfAbsent(call.due(), _ -> new ArrayList<>()).add(call);
  }

  public void arrive(SeenCall call) {
    arrived.computeIfAbsent(call.due(), _ -> new ArrayList<>()).add(call);
  }

  public void respond(Instant due, int status) {
    responses.computeIfAbsent(due, _ -> new ArrayList<>()).add(status);
  }

  /// Records that the receiver handles a call until `end`, unless the call is aborted.
  public void occupy(SeenCall call, Instant end) {
    busy.removeIf(each -> !each.end.isAfter(call.now()));
    busy.add(new Busy(call, end));
  }

  /// Records that the leader lost contact with the node that was to make a call.
  public void lose(SeenCall call) {
    lost.add(Key.of(call));
  }

  /// Returns whether the leader lost contact with the node that was to make this call. That node
  /// may or may not have made it.
  public boolean isLost(SeenCall call) {
    return lost.contains(Key.of(call));
  }

  /// Records that a node aborted its calls.
  public void relinquish(String node) {
    busy.removeIf(each -> each.call.maker().equals(node));
  }

  /// Returns the calls that receivers are still handling.
  public List<SeenCall> busy(Instant now) {
    return busy.stream().filter(each -> each.end.isAfter(now)).map(Busy::call).toList();
  }

  public boolean hasStarted(Instant due) {
    return started.containsKey(due);
  }

  /// Returns whether `call` started before `other`. Both must have arrived.
  public boolean isOlder(SeenCall call, SeenCall other) {
    return startOf(call).isBefore(startOf(other));
  }

  private Instant startOf(SeenCall arrived) {
    return started.getOrDefault(arrived.due(), List.of()).stream()
        .filter(call -> Key.of(call).equals(Key.of(arrived)))
        .map(SeenCall::now)
        .min(Instant::compareTo)
        .orElseThrow();
  }

  public List<SeenCall> arrivals(Instant due) {
    return arrived.getOrDefault(due, List.of());
  }

  public List<Integer> responses(Instant due) {
    return responses.getOrDefault(due, List.of());
  }
}
