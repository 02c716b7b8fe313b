package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.QueuePlacement;
import java.util.ArrayDeque;
import java.util.Deque;

/// The queue capacity that a command has released.
///
/// @param gone the entries that were removed, some of which may have been stored again with a new
///   start time
/// @param lines the queues and keys in which an occurrence may be promoted
record ReleasedCapacity(Deque<SlotEntry> gone, Deque<QueuePlacement> lines) {
  ReleasedCapacity() {
    this(new ArrayDeque<>(), new ArrayDeque<>());
  }
}
