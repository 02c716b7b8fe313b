package io.scheduleddb.scheduler.coordination;

import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Queue;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Has the calls of queues with a rate reach their receivers at that rate: in no span of its period
/// do more of them arrive than it allows.
///
/// # Why instants that are as far apart as the rate says aren't enough
///
/// With 5 calls in a second, the first and the sixth are to start exactly a second apart. Each sets
/// out a little later than that: the log had to be written, the machine was busy, or a connection
/// had to be made. And each is under way for another while. When the first loses more time than the
/// sixth, all six arrive within a second.
///
/// So the log puts the instants a little farther apart than the rate says ([#gap]), and this node
/// holds a call back as long as the one that is so many before it hasn't set out a period ago, and
/// a little more for the network. When a call has set out is told twice: when it starts, and when
/// its request is written, for the connection may take long in between.
public final class RateLimiter {
  /// By how much the log lengthens a period. A half is for networks, whose delay may vary by that
  /// much; the other half is what a call may lose on its node without holding up others. Of a short
  /// period it is a tenth.
  private static final Duration MARGIN = Duration.ofMillis(80);

  private static final int SHARE = 10;

  /// So many calls are remembered of a queue. A rate of more is held by parts: 5 000 in a minute as
  /// 1 000 in twelve seconds.
  private static final int MOST = 1_000;

  private final Map<String, Course> queues = new HashMap<>();
  private final Map<SlotEntry, Start> starts = new HashMap<>();
  private final Map<SlotEntry, Course> waiting = new HashMap<>();

  /// A call of a queue, and when it set out as far as is known.
  private static final class Start {
    private final Course course;
    private Instant at;

    private Start(Course course, Instant at) {
      this.course = course;
      this.at = at;
    }
  }

  /// The last calls of a queue, in the order of their starts. That needn't be the order of their
  /// instants: one may have taken longer to connect than the next.
  private static final class Course {
    private final Queue.Rate rate;

    /// So many may fall into a period; one of them, and the one so many behind it, are `apart`.
    private final int most;

    private final Duration apart;
    private final List<Start> newest = new ArrayList<>();
    private int waiting;

    private Course(Queue.Rate rate) {
      int parts = parts(rate);
      Duration period = rate.period().dividedBy(parts);
      this.rate = rate;
      this.most = rate.starts() / parts;
      this.apart = period.plus(margin(period).dividedBy(2));
    }

    private void add(Start start) {
      if (newest.size() == most) {
        newest.removeFirst();
      }
      newest.add(start);
    }

    /// When the call may start that is the next, or has so many others before it.
    private Instant start(int before, Instant now) {
      int behind = newest.size() + before - most;
      return behind < 0 ? now : newest.get(Math.min(behind, newest.size() - 1)).at.plus(apart);
    }

    private boolean isQuiet(Instant now) {
      return newest.reversed().stream().allMatch(start -> start.at.plus(apart).isBefore(now));
    }
  }

  private static int parts(Queue.Rate rate) {
    return (rate.starts() + MOST - 1) / MOST;
  }

  private static Duration margin(Duration period) {
    Duration share = period.dividedBy(SHARE);
    return share.compareTo(MARGIN) < 0 ? share : MARGIN;
  }

  /// From one start to the next, as the log hands them out.
  public static Duration gap(Queue.Rate rate) {
    int parts = parts(rate);
    Duration period = rate.period().dividedBy(parts);
    return period.plus(margin(period)).dividedBy(rate.starts() / parts);
  }

  /// When the call for an entry may start, which its queue has let go: now, or later.
  public Instant start(String queue, Queue.Rate rate, SlotEntry entry, Instant now) {
    Course course = queues.get(queue);
    if (course == null || !course.rate.equals(rate)) {
      queues.values().removeIf(each -> each.isQuiet(now));
      course = new Course(rate);
      queues.put(queue, course);
    }
    boolean waited = stopsWaiting(entry);
    Instant next = course.start(0, now);
    if (!next.isAfter(now)) {
      return now;
    }
    // Each at its own instant, so that not all of them are looked at for one that may go.
    Instant start = waited ? next : course.start(course.waiting, now);
    course.waiting++;
    waiting.put(entry, course);
    return start.isBefore(next) ? next : start;
  }

  private boolean stopsWaiting(SlotEntry entry) {
    Course course = waiting.remove(entry);
    if (course != null) {
      course.waiting--;
    }
    return course != null;
  }

  /// The call for an entry starts.
  public void started(String queue, SlotEntry entry, Instant now) {
    Course course = queues.get(queue);
    if (course != null) {
      Start start = new Start(course, now);
      course.add(start);
      starts.put(entry, start);
    }
  }

  /// The request of a call was written at `at`. When so many others have started since that nobody
  /// remembers it, it counts once more.
  public void sent(SlotEntry entry, Instant at) {
    Start start = starts.remove(entry);
    if (start != null) {
      start.at = at;
      if (!start.course.newest.contains(start)) {
        start.course.add(start);
      }
    }
  }

  /// An entry is settled. Its call may be under way all the same, for a job that was deleted.
  public void settled(SlotEntry entry) {
    stopsWaiting(entry);
  }

  /// A call has ended, or wasn't made.
  public void ended(SlotEntry entry) {
    starts.remove(entry);
  }

  /// Another epoch begins.
  public void clear() {
    queues.clear();
    starts.clear();
    waiting.clear();
  }
}
