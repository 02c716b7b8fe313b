package io.scheduleddb.client;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Divides a worker's handlers into lanes. A poll has one queue and one maximum, so each further
 * queue or limit needs its own polls.
 */
final class WorkerLanes {
  private static final int MAX_LEASES_PER_POLL = 100;
  private static final int MAX_POLLERS = 8;

  /**
   * The handlers that are polled together.
   *
   * @param pollers the slots of each polling thread
   */
  record Lane(
      String queue, Predicate<String> handlers, List<PollSlots> pollers, ConnectionStatus status) {}

  /**
   * Identifies a group of {@link SharedSlots}. The handler is empty unless it has its own limit.
   */
  private record GroupKey(String handler, int limit, boolean usesReserve) {}

  private record LaneKey(String queue, GroupKey group) {}

  private final List<Lane> lanes = new ArrayList<>();
  private final Runnable freeSlot;

  WorkerLanes(
      String queue,
      int concurrency,
      Map<String, HandlerOptions> options,
      int reserved,
      Set<String> reservedFor) {
    Map<LaneKey, Set<String>> members = new LinkedHashMap<>();
    LaneKey main = new LaneKey(queue, new GroupKey("", concurrency, false));
    members.put(main, new HashSet<>());
    options.forEach((name, own) -> {
      int limit = Math.min(own.concurrency(), concurrency);
      GroupKey group =
          new GroupKey(limit < concurrency ? name : "", limit, reservedFor.contains(name));
      Stream.concat(Stream.of(queue), own.queues())
          .forEach(each ->
              members.computeIfAbsent(new LaneKey(each, group), key -> new HashSet<>()).add(name));
    });
    int perPoll = Math.min(MAX_LEASES_PER_POLL, concurrency / pollers(concurrency));
    if (members.size() == 1) {
      HandlerSlots slots = new HandlerSlots(concurrency, perPoll);
      add(main, name -> true, () -> slots);
      freeSlot = () -> slots.give(1);
      return;
    }
    SharedSlots slots = new SharedSlots(concurrency, reserved, perPoll);
    Map<GroupKey, SharedSlots.Group> groups = new HashMap<>();
    Set<String> known = Set.copyOf(options.keySet());
    members.forEach((lane, names) -> {
      SharedSlots.Group group =
          groups.computeIfAbsent(lane.group, key -> slots.new Group(key.limit, key.usesReserve));
      // Handlers that are added later belong to the main lane.
      add(
          lane,
          name -> known.contains(name) ? names.contains(name) : lane.equals(main),
          group::newClaim);
    });
    freeSlot = slots::freeSlot;
  }

  private static int pollers(int limit) {
    return Math.min(MAX_POLLERS, (limit - 1) / MAX_LEASES_PER_POLL + 1);
  }

  private void add(LaneKey key, Predicate<String> handlers, Supplier<PollSlots> slots) {
    lanes.add(
        new Lane(
            key.queue,
            handlers,
            Stream.generate(slots).limit(pollers(key.group.limit)).toList(),
            new ConnectionStatus("Polling the queue \"" + key.queue + "\"")));
  }

  List<Lane> all() {
    return lanes;
  }

  /** Frees the slot of a handler that has started. */
  void freeSlot() {
    freeSlot.run();
  }
}
