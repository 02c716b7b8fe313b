package io.scheduleddb.scheduler.leader;

import io.scheduleddb.api.TraceContext;
import io.scheduleddb.api.delivery.Grant;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.store.JobStore.DueJob;
import io.scheduleddb.scheduler.config.Slots;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Reads the granted slots from the store in due order, one page at a time.
///
/// A slot's `cursor` is the last entry that was read. When a new entry is stored, the dispatcher
/// gets an inbox message. If the entry sorts after the cursor, a later page will contain it. If it
/// sorts before the cursor, no page will, so the caller must take the entry from the message.
public final class SlotReader {
  /// The page size: large enough to make reading cheap, and small enough that a page takes only a
  /// few milliseconds.
  public static final int PAGE = 256;

  /// How far reading ahead may fall behind before it skips to the present.
  public static final Duration LATE = Duration.ofMillis(200);

  private final JobStore.Reader reader;
  private final TreeMap<Long, Stream> streams = new TreeMap<>();
  private long kept = Long.MAX_VALUE;

  private static final class Stream {
    private final Grant grant;
    private final @Nullable TraceContext trace;
    private @Nullable SlotEntry cursor;

    /// The range that was read ahead of the cursor, or null if there is none.
    private @Nullable Stretch ahead;

    private boolean exhausted;
    private int active;

    Stream(Grant grant, @Nullable TraceContext trace) {
      this.grant = grant;
      this.trace = trace;
    }

    /// Returns whether the cursor has reached `instant`, or the slot has no unread entries.
    boolean isUpTo(Instant instant) {
      return exhausted || (cursor != null && !cursor.at().isBefore(instant));
    }
  }

  /// A range of a slot, from `from` (exclusive) to `to` (inclusive).
  private record Stretch(SlotEntry from, SlotEntry to) {
    boolean has(SlotEntry entry) {
      return entry.compareTo(from) > 0 && entry.compareTo(to) <= 0;
    }
  }

  public SlotReader(JobStore.Reader reader) {
    this.reader = reader;
  }

  /// Returns the store that the entries are read from.
  public JobStore.Reader store() {
    return reader;
  }

  /// @param trace the span of the grant, or null if it has none
  void open(Grant grant, @Nullable TraceContext trace) {
    streams.putIfAbsent(grant.slot(), new Stream(grant, trace));
  }

  public void clear() {
    streams.clear();
  }

  int size() {
    return streams.size();
  }

  public List<Long> slots() {
    return List.copyOf(streams.keySet());
  }

  public @Nullable Grant grant(long slot) {
    Stream stream = streams.get(slot);
    return stream == null ? null : stream.grant;
  }

  /// Returns the span of the slot's grant.
  public @Nullable TraceContext trace(long slot) {
    Stream stream = streams.get(slot);
    return stream == null ? null : stream.trace;
  }

  /// Notes a new entry. Returns true if the cursor has passed it, so that the caller must take it.
  public boolean passed(SlotEntry entry) {
    Stream stream = streams.get(entry.slot());
    if (stream == null) {
      return false;
    }
    if (stream.cursor != null && entry.compareTo(stream.cursor) <= 0) {
      return true;
    }
    stream.exhausted = false;
    return false;
  }

  /// Finds the earliest slot between `first` and `last` that has unread entries, and returns its
  /// next page. Returns an empty list if there is no such slot.
  public List<DueJob> read(long first, long last, long maxBytes) {
    for (Stream stream : streams.tailMap(first).values()) {
      if (stream.grant.slot() > last) {
        break;
      }
      if (!stream.exhausted) {
        List<DueJob> page = reader.due(stream.grant.slot(), stream.cursor, PAGE, maxBytes);
        if (page.isEmpty()) {
          stream.exhausted = true;
        } else {
          stream.cursor = page.getLast().entry();
          return page;
        }
      }
    }
    return List.of();
  }

  /// Returns a page of the entries that follow a burst, so that they don't have to wait for it.
  /// Returns an empty list if the cursor has already reached `since`, or if nothing more is due by
  /// `until`. The returned entries are read again when the cursor reaches them.
  public List<DueJob> readAhead(long slot, Instant since, Instant until, long maxBytes) {
    Stream stream = streams.get(slot);
    if (stream == null) {
      return List.of();
    }
    if (stream.isUpTo(since)) {
      stream.ahead = null;
      return List.of();
    }
    Stretch ahead = stream.ahead;
    if (ahead == null) {
      SlotEntry from =
          stream.cursor == null ? beginning(slot, Instant.EPOCH) : afterInstantOf(stream.cursor);
      ahead = new Stretch(from, from);
    } else if (ahead.to.at().isBefore(since.minus(LATE))) {
      // Reading ahead has fallen behind as well, so skip to the present.
      ahead = new Stretch(ahead.from, beginning(slot, since));
    }
    List<DueJob> page =
        ahead.to.at().isAfter(until) ? List.of() : reader.due(slot, ahead.to, PAGE, maxBytes);
    stream.ahead = page.isEmpty() ? ahead : new Stretch(ahead.from, endOf(page));
    return page;
  }

  /// Returns where to continue reading ahead. A full page of one instant is another burst, whose
  /// other entries are left to the cursor.
  private static SlotEntry endOf(List<DueJob> page) {
    SlotEntry last = page.getLast().entry();
    boolean isBurst = page.size() == PAGE && page.getFirst().entry().at().equals(last.at());
    return isBurst ? afterInstantOf(last) : last;
  }

  private static SlotEntry afterInstantOf(SlotEntry entry) {
    return beginning(entry.slot(), entry.at().plusMillis(1));
  }

  private static SlotEntry beginning(long slot, Instant at) {
    return new SlotEntry(slot, at, 0, at, 1);
  }

  /// Returns whether a new entry lies in the range that [#readAhead] has already read, ahead of the
  /// cursor.
  public boolean isAhead(SlotEntry entry) {
    Stream stream = streams.get(entry.slot());
    return stream != null && stream.ahead != null && stream.ahead.has(entry);
  }

  /// Keeps `slot` and all later slots open, because some of their entries must be read again.
  public void keep(long slot) {
    kept = slot;
  }

  /// Returns the next page between `after` and the cursor, or an empty list if there is none.
  public List<DueJob> reread(SlotEntry after, long maxBytes) {
    for (Stream stream : streams.tailMap(after.slot()).values()) {
      long slot = stream.grant.slot();
      SlotEntry last = stream.cursor;
      List<DueJob> page =
          last == null
              ? List.of()
              : reader.due(slot, slot == after.slot() ? after : null, PAGE, maxBytes).stream()
                  .filter(due -> due.entry().compareTo(last) <= 0)
                  .toList();
      if (!page.isEmpty()) {
        return page;
      }
    }
    return List.of();
  }

  /// Adjusts the number of a slot's entries that are in memory and not settled.
  public void count(long slot, int change) {
    Stream stream = streams.get(slot);
    if (stream != null) {
      stream.active += change;
    }
  }

  /// Removes and returns the slots that ended before `end` and have no entries left.
  List<Grant> over(Instant end, Slots slots) {
    List<Grant> over = new ArrayList<>();
    for (Stream stream : streams.headMap(Math.min(kept, slots.of(end))).values()) {
      if (stream.exhausted && stream.active == 0) {
        over.add(stream.grant);
      }
    }
    over.forEach(grant -> streams.remove(grant.slot()));
    return over;
  }
}
