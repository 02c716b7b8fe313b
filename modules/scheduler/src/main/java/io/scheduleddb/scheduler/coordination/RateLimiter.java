package io.scheduleddb.scheduler.coordination;

import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Queue;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Enforces a rate limit as the receiver sees it: in any time window of one period, no more calls
/// arrive than the rate allows.
///
/// Evenly spaced start times aren't enough. At 5 calls per second, the first and sixth calls are
/// planned exactly one second apart. Each is sent a little late, because the log had to be written,
/// the machine was busy or a connection had to be opened, and each then spends time on the network.
/// If the first call is delayed more than the sixth, all six arrive within one second.
///
/// So the log spaces start times slightly further apart than the rate requires ([#gap]). In
/// addition, this class enforces a minimum distance: at a rate of N calls per period, a call may
/// start no earlier than one period, plus a margin for the network, after the Nth most recent call
/// was sent. A call's send time is noted when it starts and corrected when its request is written,
/// because connecting can be slow.
public final class RateLimiter {
  /// The extra time that the log adds to each period when it assigns start times, limited to a
  /// tenth of the period. Half of it absorbs variation in network delay. The other half is how late
  /// a call can be sent without delaying later calls.
  private static final Duration MARGIN = Duration.ofMillis(80);

  private static final int MARGIN_DIVISOR = 10;

  /// The maximum number of calls remembered per queue. A higher rate is converted to an equivalent
  /// rate over a shorter period: 5,000 per minute becomes 1,000 per 12 seconds.
  private static final int MAX_CALLS = 1_000;

  private final Map<String, CallWindow> queues = new HashMap<>();
  private final Map<SlotEntry, Start> starts = new HashMap<>();
  private final Map<SlotEntry, CallWindow> waiting = new HashMap<>();

  /// The size of `queues` at which its unused windows are removed. There can be one for each
  /// concurrency key.
  private int cleanupSize;

  /// A call and its best known send time.
  private static final class Start {
    private final CallWindow window;
    private Instant at;

    private Start(CallWindow window, Instant at) {
      this.window = window;
      this.at = at;
    }
  }

  /// The latest calls of a queue, in the order in which they started. Their send times can be in a
  /// different order, because one call may take longer to connect than the next.
  private static final class CallWindow {
    private final Queue.Rate rate;

    /// The maximum number of calls in one period. At least the duration `spacing` must pass between
    /// a call and the call that is `maxCalls` positions before it.
    private final int maxCalls;

    private final Duration spacing;
    private final List<Start> newest = new ArrayList<>();
    private int waiting;

    private CallWindow(Queue.Rate rate) {
      int parts = parts(rate);
      Duration period = rate.period().dividedBy(parts);
      this.rate = rate;
      this.maxCalls = rate.starts() / parts;
      this.spacing = period.plus(margin(period).dividedBy(2));
    }

    private void add(Start start) {
      if (newest.size() == maxCalls) {
        newest.removeFirst();
      }
      newest.add(start);
    }

    /// Returns when a call may start if `before` other calls are waiting ahead of it.
    private Instant start(int before, Instant now) {
      int behind = newest.size() + before - maxCalls;
      return behind < 0 ? now : newest.get(Math.min(behind, newest.size() - 1)).at.plus(spacing);
    }

    private boolean isQuiet(Instant now) {
      return newest.reversed().stream().allMatch(start -> start.at.plus(spacing).isBefore(now));
    }
  }

  private static int parts(Queue.Rate rate) {
    return (rate.starts() + MAX_CALLS - 1) / MAX_CALLS;
  }

  private static Duration margin(Duration period) {
    Duration share = period.dividedBy(MARGIN_DIVISOR);
    return share.compareTo(MARGIN) < 0 ? share : MARGIN;
  }

  /// Returns whether calls can start together. Such a rate is enforced only by the log.
  public static boolean hasBurst(Queue.@Nullable Rate rate) {
    return rate != null && rate.burst() > 1;
  }

  /// Returns a rate whose period includes the margin.
  public static Queue.Rate withMargin(Queue.Rate rate) {
    return hasBurst(rate)
        ? rate
        : new Queue.Rate(rate.starts(), rate.period().plus(margin(rate.period())), rate.burst());
  }

  /// Returns the interval between the start times that the log assigns.
  public static Duration gap(Queue.Rate rate) {
    int parts = parts(rate);
    Duration period = rate.period().dividedBy(parts);
    return period.plus(margin(period)).dividedBy(rate.starts() / parts);
  }

  /// Returns the time, `now` or later, at which an entry's call may start. The entry must already
  /// have been admitted by its queue.
  public Instant start(String queue, Queue.Rate rate, SlotEntry entry, Instant now) {
    CallWindow window = queues.get(queue);
    if (window == null || !window.rate.equals(rate)) {
      if (queues.size() >= cleanupSize) {
        queues.values().removeIf(each -> each.isQuiet(now));
        cleanupSize = 2 * queues.size();
      }
      window = new CallWindow(rate);
      queues.put(queue, window);
    }
    boolean waited = stopsWaiting(entry);
    Instant next = window.start(0, now);
    if (!next.isAfter(now)) {
      return now;
    }
    // Give each waiting entry a different start time, so that they don't all wake up when only one
    // of them may start.
    Instant start = waited ? next : window.start(window.waiting, now);
    window.waiting++;
    waiting.put(entry, window);
    return start.isBefore(next) ? next : start;
  }

  private boolean stopsWaiting(SlotEntry entry) {
    CallWindow window = waiting.remove(entry);
    if (window != null) {
      window.waiting--;
    }
    return window != null;
  }

  /// Notes that the call for an entry starts.
  public void started(String queue, SlotEntry entry, Instant now) {
    CallWindow window = queues.get(queue);
    if (window != null) {
      Start start = new Start(window, now);
      window.add(start);
      starts.put(entry, start);
    }
  }

  /// Notes that the request of a call was written at `at`. If later calls have already pushed this
  /// call out of the window, it is added to the window again.
  public void sent(SlotEntry entry, Instant at) {
    Start start = starts.remove(entry);
    if (start != null) {
      start.at = at;
      if (!start.window.newest.contains(start)) {
        start.window.add(start);
      }
    }
  }

  /// Notes that an entry is settled. Its call can still be in flight if the job was deleted.
  public void settled(SlotEntry entry) {
    stopsWaiting(entry);
  }

  /// Notes that a call has ended or was not made.
  public void ended(SlotEntry entry) {
    starts.remove(entry);
  }

  /// Resets all rate limits for a new epoch.
  public void clear() {
    queues.clear();
    starts.clear();
    waiting.clear();
  }
}
