package io.scheduleddb.scheduler.leader;

import io.scheduleddb.api.Event;
import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.Sha256;
import io.scheduleddb.api.delivery.Notification;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobNotifications;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.NotificationCommand;
import io.scheduleddb.api.store.Capacity;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.store.NotificationStore.Recipient;
import io.scheduleddb.api.store.NotificationStore.Waiting;
import io.scheduleddb.scheduler.config.SchedulerOptions;
import io.scheduleddb.scheduler.coordination.Inbox;
import io.scheduleddb.scheduler.coordination.WorkerPolls;
import io.scheduleddb.scheduler.notification.NotificationJobFactory;
import io.scheduleddb.scheduler.notification.NotificationOrigin;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Turns pending notifications into jobs that deliver them.
///
/// A receiver that is down makes thousands of jobs fail. Each URL therefore gets the first
/// [#MAX_INDIVIDUAL] failure notifications of a minute individually, and the rest as one digest at
/// the end of that minute. Completion notifications, and the alerts of recurring jobs, are always
/// sent individually. However, if a namespace has reached a quota or a storage limit, all of its
/// notifications go through overflow jobs ([NotificationLimits]): those alerts one by one, and the
/// rest as a digest per recipient.
public final class NotificationSender implements LeaderTask {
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
  private final SchedulerOptions.Notifications options;
  private final NotificationJobFactory jobs;
  private final NotificationLimits limits;
  private final Map<Key, Window> windows = new HashMap<>();

  /// For each recipient, the first notification of the latest command. The command is in flight for
  /// as long as that notification is the oldest pending one.
  private final Map<Key, Position> sent = new HashMap<>();

  /// When each recipient with pending notifications last had an overflow job.
  private final Map<Key, Instant> overflowedAt = new HashMap<>();

  /// The state of the current pass over all recipients.
  private final Set<Key> seen = new HashSet<>();

  private final Map<NamespaceName, Notification> oldestHeld = new LinkedHashMap<>();
  private Recipient cursor = Recipient.BEFORE_ALL;

  /// When to start the next pass.
  private Instant next = Instant.MIN;

  /// Identifies a recipient in memory. Every job can have its own, with an address of up to 15 KB.
  private record Key(String addressHash, boolean summarizable) {
    static Key of(Recipient recipient) {
      return new Key(Sha256.hex(recipient.address()), recipient.summarizable());
    }

    static Key of(Notification.Place place) {
      return of(Recipient.of(place));
    }
  }

  /// The place of a notification, without its recipient.
  private record Position(long index, long job, Instant due) {
    static Position of(Notification.Place place) {
      return new Position(place.index(), place.job(), place.due());
    }
  }

  /// The number of failure notifications that a URL has received individually since `begun`.
  private record Window(Instant begun, int delivered) {
    boolean isOver(Instant now) {
      return now.isBefore(begun) || !now.isBefore(begun.plus(WINDOW));
    }
  }

  public NotificationSender(LeaderContext context, Capacity capacity, WorkerPolls polls) {
    SchedulerOptions options = context.options();
    this.reader = context.reader();
    this.commandSender = context.commandSender();
    this.options = options.defaults().notifications();
    this.jobs =
        new NotificationJobFactory(
            reader, context.jobLocks(), polls, NotificationOrigin.of(this.options), null);
    this.limits = new NotificationLimits(reader, capacity, options.jobLimit());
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
    if (message instanceof Inbox.Message.NotificationsPending) {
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
    for (var send = commandSender.pollRefusedNotifications();
        send != null;
        send = commandSender.pollRefusedNotifications()) {
      if (sent.remove(Key.of(send.last()), Position.of(Objects.requireNonNull(send.first())))) {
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
    if (!commandSender.hasRoomForNotifications()) {
      return now.plus(NEXT_PAGE);
    }
    if (cursor.equals(Recipient.BEFORE_ALL)) {
      if (now.isBefore(next)) {
        return next.equals(Instant.MAX) ? null : next;
      }
      next = Instant.MAX;
      seen.clear();
      limits.beginPass(now);
    }
    List<Recipient> page = reader.notifications().recipients(cursor, BATCH_SIZE);
    JobNotifications settings =
        page.isEmpty() ? JobNotifications.NONE : reader.notifications().defaults();
    for (Recipient recipient : page) {
      seen.add(Key.of(recipient));
      Instant again = sendPending(recipient, place(recipient).owner(settings), now);
      next = again.isBefore(next) ? again : next;
      if (!commandSender.hasRoomForNotifications()) {
        cursor = recipient;
        return now.plus(NEXT_PAGE);
      }
    }
    if (page.size() == BATCH_SIZE) {
      cursor = page.getLast();
      return now.plus(NEXT_PAGE);
    }
    endPass(now);
    return next.equals(Instant.MAX) ? null : next.isAfter(now) ? next : now.plus(NEXT_PAGE);
  }

  private static Notification.Place place(Recipient recipient) {
    return new Notification.Place(
        recipient.address(), recipient.summarizable(), 0, 0, Instant.EPOCH);
  }

  private void endPass(Instant now) {
    oldestHeld.forEach((owner, oldest) -> overflow(owner, Recipient.of(oldest.place()), now));
    oldestHeld.clear();
    cursor = Recipient.BEFORE_ALL;
    sent.keySet().retainAll(seen);
    overflowedAt.keySet().retainAll(seen);
    windows.values().removeIf(window -> window.isOver(now));
  }

  /// Makes a recipient a candidate for its namespace's overflow job. At the end of the pass, the
  /// overflow job is used for the one that [#firstInLine] prefers.
  private Instant hold(Recipient recipient, NamespaceName owner, Instant now) {
    if (limits.freeOverflowJob(owner, place(recipient)) != null) {
      for (Notification first : unsent(recipient, 1)) {
        oldestHeld.merge(owner, first, this::firstInLine);
      }
    }
    return now.plus(LIMIT_POLL);
  }

  /// Prefers the recipient that has waited longer for its turn.
  private Notification firstInLine(Notification a, Notification b) {
    return waitingSince(a).isAfter(waitingSince(b)) ? b : a;
  }

  private Instant waitingSince(Notification oldest) {
    return overflowedAt.getOrDefault(Key.of(oldest.place()), oldest.at());
  }

  private void overflow(NamespaceName owner, Recipient recipient, Instant now) {
    List<Notification> notifications = unsent(recipient, MAX_INDIVIDUAL);
    JobId id = limits.freeOverflowJob(owner, place(recipient));
    if (notifications.isEmpty() || id == null) {
      return;
    }
    overflowedAt.put(Key.of(recipient), now);
    NotificationJobFactory overflowJobs = jobs.forOverflow(id);
    Waiting all = summarized(notifications.getFirst());
    JobCommand.CreateJob job =
        all.count() == 1
            ? overflowJobs.create(notifications.getFirst(), now)
            : overflowJobs.digest(notifications, all, now);
    Notification.Place first = notifications.getFirst().place();
    sent.put(Key.of(first), Position.of(first));
    commandSender.send(
        new NotificationCommand.SendNotifications(
            first, all.last(), job == null ? List.of() : List.of(job), true));
    if (limits.overflowed(owner, now)) {
      Event.of("notifications-limited")
          .with("namespace", owner.value())
          .with("count", all.count())
          .warn(
              "a quota or storage limit is reached: sending notifications through the overflow job");
    }
  }

  /// Returns the notifications that one call can report, starting with a recipient's oldest.
  private Waiting summarized(Notification oldest) {
    return oldest.place().isRecurringAlert()
        ? new Waiting(oldest.count(), oldest.place())
        : reader.notifications().waiting(Recipient.of(oldest.place()));
  }

  /// Returns the oldest notifications of a recipient, or an empty list while a command for that
  /// recipient is in flight.
  private List<Notification> unsent(Recipient recipient, int limit) {
    List<Notification> notifications = reader.notifications().notifications(recipient, limit);
    boolean inFlight =
        !notifications.isEmpty()
            && Position.of(notifications.getFirst().place()).equals(sent.get(Key.of(recipient)));
    return inFlight ? List.of() : notifications;
  }

  /// Sends a recipient's pending notifications, and returns when to check it again.
  private Instant sendPending(Recipient recipient, NamespaceName owner, Instant now) {
    long jobRoom = limits.room(owner);
    if (jobRoom <= 0) {
      return hold(recipient, owner, now);
    }
    Key key = Key.of(recipient);
    Window open = windows.get(key);
    Window window = open == null || open.isOver(now) ? new Window(now, 0) : open;
    int room = recipient.summarizable() ? MAX_INDIVIDUAL - window.delivered : BATCH_SIZE;
    if (room == 0) {
      return window.begun.plus(WINDOW);
    }
    List<Notification> notifications = unsent(recipient, room + 1);
    if (notifications.isEmpty()) {
      return now.plus(APPLY_POLL);
    }
    boolean many = notifications.size() > room;
    boolean merged = notifications.getFirst().kind() == Notification.Kind.MERGED;
    if (merged || (many && recipient.summarizable() && window.delivered == 0 && open != null)) {
      digest(notifications, now);
      windows.put(key, new Window(now, MAX_INDIVIDUAL));
    } else {
      List<Notification> first =
          notifications.subList(0, (int) Math.min(Math.min(room, notifications.size()), jobRoom));
      send(first.getFirst().place(), first.getLast().place(), createAll(first, now));
      windows.put(key, new Window(window.begun, window.delivered + first.size()));
    }
    return now.plus(APPLY_POLL);
  }

  private List<JobCommand.CreateJob> createAll(List<Notification> notifications, Instant now) {
    List<JobCommand.CreateJob> all = new ArrayList<>();
    for (Notification notification : notifications) {
      JobCommand.CreateJob job = jobs.create(notification, now);
      if (job != null) {
        all.add(job);
      }
    }
    return all;
  }

  private void digest(List<Notification> first, Instant now) {
    Waiting all = summarized(first.getFirst());
    send(first.getFirst().place(), all.last(), List.of(jobs.digest(first, all, now)));
  }

  private void send(
      Notification.Place first, Notification.Place last, List<JobCommand.CreateJob> notifications) {
    sent.put(Key.of(first), Position.of(first));
    limits.sent(notifications.size());
    commandSender.send(
        new NotificationCommand.SendNotifications(first, last, notifications, false));
  }
}
