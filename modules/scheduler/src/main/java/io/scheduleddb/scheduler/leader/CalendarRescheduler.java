package io.scheduleddb.scheduler.leader;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.log.CalendarCommand;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.store.CalendarStore.Change;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.scheduler.coordination.Inbox;
import io.scheduleddb.scheduler.policy.DueTimes;
import io.scheduleddb.scheduler.policy.MovedRunRules;
import io.scheduleddb.scheduler.search.DeferredSearches;
import io.scheduleddb.scheduler.search.SearchDeferredException;
import java.time.Duration;
import java.time.Instant;
import java.time.zone.ZoneRulesException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Moves jobs whose calendars have changed to their new due instants, while this node leads.
///
/// The store records which calendar changes are pending and how far each has been processed. A
/// change is processed one page of jobs at a time, and the next page begins when the log has
/// applied all commands for the current page. A new leader therefore continues where the old one
/// stopped, and repeating a page does nothing.
///
/// Each namespace has its own page, so slow searches in one don't delay another. Deliveries come
/// first: only a few jobs are checked per step.
public final class CalendarRescheduler implements LeaderTask {
  private static final int PAGE_JOBS = 256;
  private static final int JOBS_PER_STEP = 16;
  private static final int MAX_PAGES = 8;
  private static final int CHANGES_PER_STEP = 256;
  private static final int MAX_SINGLES = 4_096;

  /// The delay before rechecking individual jobs that couldn't be moved, usually because one of
  /// their calls was starting.
  private static final Duration RECHECK_DELAY = Duration.ofMillis(100);

  private final JobStore.Reader reader;
  private final DueTimes dueTimes;
  private final DeferredSearches searches;
  private final CommandSender commandSender;
  private final Queue<Check> ready = new ArrayDeque<>();
  private final Map<NamespaceName, Page> pages = new LinkedHashMap<>();

  /// The jobs that are being checked because the store marked them individually as needing a new
  /// due time.
  private final Set<Long> singles = new HashSet<>();

  /// Moves in flight, with the checks to repeat if the log refuses them.
  private final Map<Command, List<Check>> sent = new HashMap<>();

  /// The name of the calendar after which the scan for changes continues, or null if no scan is in
  /// progress.
  private @Nullable String scanAfter;

  private boolean scanAgain;
  private @Nullable Instant singlesAt;
  private Instant singlesReadAt = Instant.MIN;

  /// One page of the jobs that use a changed calendar.
  private static final class Page {
    private final CalendarCommand.FollowCalendar progress;
    private int open;

    Page(CalendarCommand.FollowCalendar progress, int open) {
      this.progress = progress;
      this.open = open;
    }
  }

  /// A job whose next due instant must be recomputed.
  ///
  /// @param page the page that contains the job, or null if the store has marked the job
  ///   individually. Such a mark remains until a command confirms the job's due time
  private record Check(long job, @Nullable Page page) {}

  public CalendarRescheduler(LeaderContext context) {
    this.reader = context.reader();
    this.dueTimes = context.dueTimes();
    this.searches = context.searches();
    this.commandSender = context.commandSender();
  }

  /// Forgets all work in progress. A new epoch starts from the progress recorded in the store.
  @Override
  public void lead(Inbox.Message.Leading epoch, Instant now) {
    ready.clear();
    pages.clear();
    singles.clear();
    sent.clear();
    singlesReadAt = Instant.MIN;
    requestScan();
  }

  @Override
  public void receive(Inbox.Message.ForTasks message, Instant now) {
    if (message instanceof Inbox.Message.Rescheduled(var command, var reply)) {
      replied(command, reply);
    } else if (message instanceof Inbox.Message.CalendarsChanged
        || message instanceof Inbox.Message.JobsBehind) {
      requestScan();
    }
  }

  /// Notes that the store may have new work.
  private void requestScan() {
    scanAgain = true;
    singlesAt = Instant.MIN;
  }

  /// Handles the log's reply to a command. The log refuses to move a job that changed after it was
  /// checked, and such a job is checked again.
  private void replied(Command command, Reply reply) {
    if (command instanceof CalendarCommand.FollowCalendar) {
      scanAgain |= pages.values().removeIf(page -> page.open == 0 && page.progress.equals(command));
      return;
    }
    for (Check check : Objects.requireNonNullElse(sent.remove(command), List.<Check>of())) {
      if (reply instanceof Reply.Refused) {
        ready.add(check);
      } else {
        finish(check);
      }
    }
  }

  /// Does a bounded amount of work. Returns when to call again, or null if there is no work until
  /// the next [#requestScan] or reply.
  @Override
  public @Nullable Instant step(Instant now) {
    searches.poll(now);
    for (int i = 0; i < JOBS_PER_STEP && !ready.isEmpty(); i++) {
      check(ready.remove(), now);
      searches.poll(now);
    }
    if (ready.isEmpty()) {
      readSingles(now);
      readChanges();
    }
    boolean scanning = (scanAfter != null || scanAgain) && pages.size() < MAX_PAGES;
    return !ready.isEmpty() || scanning ? now : singlesAt;
  }

  private void readSingles(Instant now) {
    if (singlesAt == null) {
      return;
    }
    if (!now.isBefore(singlesReadAt) && now.isBefore(singlesReadAt.plus(RECHECK_DELAY))) {
      singlesAt = singlesReadAt.plus(RECHECK_DELAY);
      return;
    }
    singlesAt = null;
    int limit = Math.min(MAX_SINGLES, singles.size() + PAGE_JOBS);
    for (long job : reader.calendars().jobsToReschedule(limit)) {
      singlesReadAt = now;
      if (singles.size() < MAX_SINGLES && singles.add(job)) {
        ready.add(new Check(job, null));
      }
    }
  }

  /// Opens a page for each namespace that has a pending change and no page yet.
  private void readChanges() {
    if (scanAfter == null && scanAgain) {
      scanAfter = "";
      scanAgain = false;
    }
    if (scanAfter == null || pages.size() == MAX_PAGES) {
      return;
    }
    List<Change> changes = reader.calendars().changes(scanAfter, CHANGES_PER_STEP);
    for (Change change : changes) {
      if (pages.size() == MAX_PAGES) {
        return;
      }
      scanAfter = change.calendar();
      if (!pages.containsKey(NamespaceName.of(change.calendar()))) {
        open(change);
      }
    }
    if (changes.size() < CHANGES_PER_STEP) {
      scanAfter = null;
    }
  }

  private void open(Change change) {
    List<Long> users = reader.calendars().users(change.calendar(), change.through(), PAGE_JOBS);
    Long through = users.size() < PAGE_JOBS ? null : users.getLast();
    Page page =
        new Page(
            new CalendarCommand.FollowCalendar(change.calendar(), change.revision(), through),
            users.size());
    pages.put(NamespaceName.of(change.calendar()), page);
    users.forEach(job -> ready.add(new Check(job, page)));
    if (users.isEmpty()) {
      commandSender.send(page.progress);
    }
  }

  private void check(Check check, Instant now) {
    Job job = reader.job(check.job);
    long index = dueTimes.index();
    Instant next;
    try {
      next = job == null ? null : next(job, now);
    } catch (SearchDeferredException deferred) {
      searches.defer(check, deferred, () -> ready.add(check));
      return;
    }
    searches.forget(check);
    if (job != null && (check.page == null || !Objects.equals(next, job.nextDue()))) {
      Command move = dueTimes.move(index, job, next);
      sent.computeIfAbsent(move, _ -> new ArrayList<>(1)).add(check);
      commandSender.send(move);
    } else {
      finish(check);
    }
  }

  private void finish(Check check) {
    if (check.page == null) {
      singles.remove(check.job);
      singlesAt = Instant.MIN;
    } else if (--check.page.open == 0) {
      commandSender.send(check.page.progress);
    }
  }

  /// Returns the job's next due time under the current calendars. A due time that has already
  /// arrived is left unchanged.
  private @Nullable Instant next(Job job, Instant now) {
    Instant pending = job.nextDue();
    boolean over = job.status().isFinal() && job.status() != JobStatus.COMPLETED;
    long max = job.spec().bounds().maxOccurrences();
    boolean used = pending == null && max > 0 && job.executions() >= max;
    boolean alreadyDue = pending != null && !pending.isAfter(now);
    boolean isFixedDelay = job.spec().schedule() instanceof Schedule.FixedDelay;
    if (over || used || alreadyDue || isFixedDelay || !job.spec().schedule().recurring()) {
      return pending;
    }
    try {
      if (dueTimes.isFirstRun(job.spec(), pending)
          && dueTimes.exclusion(job.spec(), Objects.requireNonNull(pending)) == null) {
        return pending;
      }
      return new MovedRunRules(dueTimes, reader).next(job, now);
    } catch (ZoneRulesException e) {
      return pending;
    }
  }
}
