package io.scheduleddb.scheduler.leader;

import io.scheduleddb.api.Event;
import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.Notice;
import io.scheduleddb.api.job.JobNotices;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.NoticeCommand;
import io.scheduleddb.api.store.Capacity;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.store.NoticeStore.Recipient;
import io.scheduleddb.api.store.NoticeStore.Waiting;
import io.scheduleddb.scheduler.config.SchedulerOptions;
import io.scheduleddb.scheduler.coordination.Inbox;
import io.scheduleddb.scheduler.notice.NoticeJobFactory;
import io.scheduleddb.scheduler.notice.NoticeOrigin;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Turns pending notifications into jobs that deliver them.
///
/// A receiver that is down makes thousands of jobs fail. Each URL therefore gets the first
/// [#MAX_INDIVIDUAL] failure notifications of a minute individually, and the rest as one digest at
/// the end of that minute. Completion notifications, and the alerts of recurring jobs, are always
/// sent individually. However, if a namespace has reached a quota or a storage limit, all of its
/// notifications go through one overflow job, as a digest per recipient ([NoticeLimits]).
public final class NoticeSender implements LeaderTask {
  static final int MAX_INDIVIDUAL = 10;
  static final Duration WINDOW = Duration.ofMinutes(1);

  /// The number of recipients per step, and the maximum number of notifications per command.
  private static final int BATCH_SIZE = 100;

  /// How soon to check again while the log hasn't applied the last command.
  private static final Duration APPLY_POLL = Duration.ofMillis(50);

  /// How soon to recheck notifications that are waiting because a limit is reached.
  private static final Duration LIMIT_POLL = Duration.ofSeconds(1);

  private static final Duration NEXT_PAGE = Duration.ofMillis(5);

  private final JobStore.Reader reader;
  private final CommandSender commandSender;
  private final SchedulerOptions.Notices options;
  private final NoticeJobFactory jobs;
  private final NoticeJobFactory overflowJobs;
  private final NoticeLimits limits;
  private final Map<Recipient, Window> windows = new HashMap<>();

  /// For each recipient, the first notification of the latest command. The command is in flight for
  /// as long as that notification is the oldest pending one.
  private final Map<Recipient, Notice.Place> sent = new HashMap<>();

  /// The state of the current pass over all recipients.
  private final Set<Recipient> seen = new HashSet<>();

  private final Map<NamespaceName, Notice> oldestHeld = new LinkedHashMap<>();
  private Recipient cursor = Recipient.BEFORE_ALL;

  /// When to start the next pass.
  private Instant next = Instant.MIN;

  /// The number of failure notifications that a URL has received individually since `begun`.
  private record Window(Instant begun, int delivered) {
    boolean isOver(Instant now) {
      return now.isBefore(begun) || !now.isBefore(begun.plus(WINDOW));
    }
  }

  public NoticeSender(LeaderContext context, Capacity capacity) {
    SchedulerOptions options = context.options();
    this.reader = context.reader();
    this.commandSender = context.commandSender();
    this.options = options.defaults().notices();
    this.jobs = new NoticeJobFactory(reader, NoticeOrigin.of(this.options), false);
    this.overflowJobs = new NoticeJobFactory(reader, NoticeOrigin.of(this.options), true);
    this.limits = new NoticeLimits(reader, capacity, options.jobLimit());
  }

  @Override
  public void lead(Inbox.Message.Leading epoch, Instant now) {
    windows.clear();
    sent.clear();
    oldestHeld.clear();
    cursor = Recipient.BEFORE_ALL;
    next = Instant.MIN;
  }

  @Override
  public void receive(Inbox.Message.ForTasks message, Instant now) {
    if (message instanceof Inbox.Message.NoticesWait) {
      next = Instant.MIN;
    }
  }

  @Override
  public boolean runsWhilePaused() {
    return true;
  }

  /// Handles the commands that were refused because of a quota. Their notifications are still
  /// stored, so they are sent again later.
  private void takeRefusals(Instant now) {
    for (var send = commandSender.pollRefusedNotices();
        send != null;
        send = commandSender.pollRefusedNotices()) {
      if (sent.remove(Recipient.of(send.last()), send.first())) {
        limits.refused(send.jobs().getFirst().spec().id().namespace(), now);
        next = Instant.MIN;
      }
    }
  }

  /// Sends the notifications that are ready at `now`, for one page of recipients. Returns when to
  /// call again, or null if none are pending.
  @Override
  public @Nullable Instant step(Instant now) {
    takeRefusals(now);
    if (cursor.equals(Recipient.BEFORE_ALL)) {
      if (now.isBefore(next)) {
        return next.equals(Instant.MAX) ? null : next;
      }
      next = Instant.MAX;
      seen.clear();
      limits.beginPass(now);
    }
    List<Recipient> page = reader.notices().recipients(cursor, BATCH_SIZE);
    JobNotices settings = page.isEmpty() ? JobNotices.NONE : reader.notices().defaults();
    for (Recipient recipient : page) {
      seen.add(recipient);
      Instant again = sendPending(recipient, owner(recipient, settings), now);
      next = again.isBefore(next) ? again : next;
    }
    if (page.size() == BATCH_SIZE) {
      cursor = page.getLast();
      return now.plus(NEXT_PAGE);
    }
    endPass(now);
    return next.equals(Instant.MAX) ? null : next.isAfter(now) ? next : now.plus(NEXT_PAGE);
  }

  private static NamespaceName owner(Recipient recipient, JobNotices settings) {
    return new Notice.Place(recipient.url(), recipient.alarm(), 0, 0, Instant.EPOCH)
        .owner(settings);
  }

  private void endPass(Instant now) {
    oldestHeld.forEach((owner, oldest) -> overflow(owner, Recipient.of(oldest.place()), now));
    oldestHeld.clear();
    cursor = Recipient.BEFORE_ALL;
    sent.keySet().retainAll(seen);
    windows.values().removeIf(window -> window.isOver(now));
  }

  /// Makes a recipient a candidate for its namespace's overflow job. At the end of the pass, the
  /// overflow job is used for the recipient that has waited longest.
  private Instant hold(Recipient recipient, NamespaceName owner, Instant now) {
    if (limits.mayOverflow(owner)) {
      for (Notice first : unsent(recipient, 1)) {
        oldestHeld.merge(owner, first, (a, b) -> a.at().isAfter(b.at()) ? b : a);
      }
    }
    return now.plus(LIMIT_POLL);
  }

  private void overflow(NamespaceName owner, Recipient recipient, Instant now) {
    List<Notice> notices = unsent(recipient, MAX_INDIVIDUAL);
    if (notices.isEmpty()) {
      return;
    }
    Waiting all = reader.notices().waiting(recipient);
    JobCommand.CreateJob job =
        all.count() == 1
            ? overflowJobs.create(notices.getFirst(), now)
            : overflowJobs.digest(notices, all, now);
    limits.overflowed(owner, now);
    Notice.Place first = notices.getFirst().place();
    sent.put(recipient, first);
    commandSender.send(
        new NoticeCommand.SendNotices(
            first, all.last(), job == null ? List.of() : List.of(job), true));
    Event.of("notifications-limited")
        .with("namespace", owner.value())
        .with("count", all.count())
        .warn(
            "a quota or storage limit is reached: sending notifications through the overflow job");
  }

  /// Returns the oldest notifications of a recipient, or an empty list while a command for that
  /// recipient is in flight.
  private List<Notice> unsent(Recipient recipient, int limit) {
    List<Notice> notices = reader.notices().notices(recipient, limit);
    boolean inFlight = !notices.isEmpty() && notices.getFirst().place().equals(sent.get(recipient));
    return inFlight ? List.of() : notices;
  }

  /// Sends a recipient's pending notifications, and returns when to check it again.
  private Instant sendPending(Recipient recipient, NamespaceName owner, Instant now) {
    long jobRoom = limits.room(owner);
    if (jobRoom <= 0) {
      return hold(recipient, owner, now);
    }
    Window open = windows.get(recipient);
    Window window = open == null || open.isOver(now) ? new Window(now, 0) : open;
    int room = recipient.alarm() ? MAX_INDIVIDUAL - window.delivered : BATCH_SIZE;
    if (room == 0) {
      return window.begun.plus(WINDOW);
    }
    List<Notice> notices = unsent(recipient, room + 1);
    if (notices.isEmpty()) {
      return now.plus(APPLY_POLL);
    }
    boolean many = notices.size() > room;
    boolean merged = notices.getFirst().kind() == Notice.Kind.MERGED;
    if (merged || (many && recipient.alarm() && window.delivered == 0 && open != null)) {
      digest(recipient, notices, now);
      windows.put(recipient, new Window(now, MAX_INDIVIDUAL));
    } else {
      List<Notice> first =
          notices.subList(0, (int) Math.min(Math.min(room, notices.size()), jobRoom));
      send(first.getFirst().place(), first.getLast().place(), createAll(first, now));
      windows.put(recipient, new Window(window.begun, window.delivered + first.size()));
    }
    return now.plus(APPLY_POLL);
  }

  private List<JobCommand.CreateJob> createAll(List<Notice> notices, Instant now) {
    List<JobCommand.CreateJob> all = new ArrayList<>();
    for (Notice notice : notices) {
      JobCommand.CreateJob job = jobs.create(notice, now);
      if (job != null) {
        all.add(job);
      }
    }
    return all;
  }

  private void digest(Recipient recipient, List<Notice> first, Instant now) {
    Waiting all = reader.notices().waiting(recipient);
    send(first.getFirst().place(), all.last(), List.of(jobs.digest(first, all, now)));
  }

  private void send(Notice.Place first, Notice.Place last, List<JobCommand.CreateJob> notices) {
    sent.put(Recipient.of(first), first);
    limits.sent(notices.size());
    commandSender.send(new NoticeCommand.SendNotices(first, last, notices, false));
  }
}
