package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.QueuePlacement;
import java.util.ArrayDeque;
import java.util.Deque;

/// What a command has made free, for those who stand in line.
///
/// @param gone entries that were removed; some of them have another one in their place by now
/// @param lines where somebody may move up
record ReleasedCapacity(Deque<SlotEntry> gone, Deque<QueuePlacement> lines) {
  ReleasedCapacity() {
    this(new ArrayDeque<>(), new ArrayDeque<>());
  }
}
