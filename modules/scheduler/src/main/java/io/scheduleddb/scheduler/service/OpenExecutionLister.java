package io.scheduleddb.scheduler.service;

import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.delivery.ExecutionState.Untimed;
import io.scheduleddb.api.delivery.HistoryEntry;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.service.ExecutionProgress;
import io.scheduleddb.api.service.ExecutionProgress.Kind;
import io.scheduleddb.api.service.ExecutionService.Open;
import io.scheduleddb.api.service.ExecutionService.OpenPage;
import io.scheduleddb.api.service.ExecutionService.OpenPlace;
import io.scheduleddb.api.service.ExecutionService.Section;
import io.scheduleddb.api.service.ExecutionService.Snapshot;
import io.scheduleddb.api.service.OverviewService;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.store.OpenExecutionStore;
import io.scheduleddb.api.store.OpenExecutionStore.LeaseSelection;
import io.scheduleddb.api.store.OpenExecutionStore.Match;
import io.scheduleddb.scheduler.config.Slots;
import io.scheduleddb.scheduler.policy.ProgressRules;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Lists and counts open executions. Each [Section] consists of ranges of indexes, so the entries
/// of jobs that aren't due yet are never read, however many there are.
record OpenExecutionLister(
    JobStore.Reader reader,
    Slots slots,
    ProgressRules rules,
    HistoryEntry.Filter filter,
    Set<Kind> states) {
  private static final SlotEntry BEFORE_ALL = new SlotEntry(0, Instant.EPOCH, 0, Instant.EPOCH, 0);

  /// A range of an index.
  ///
  /// @param start precedes its first entry
  private record Range(Section section, SlotEntry start) {
    int compareTo(OpenPlace place) {
      return section == Section.UNTIMED && place.section() == section
          ? start.at().compareTo(place.after().at())
          : section.compareTo(place.section());
    }
  }

  OpenPage page(@Nullable OpenPlace after, int limit) {
    List<Snapshot> found = new ArrayList<>();
    for (Range range : ranges()) {
      int order = after == null ? 1 : range.compareTo(after);
      if (order < 0) {
        continue;
      }
      SlotEntry start = after != null && order == 0 ? after.after() : range.start;
      SlotEntry next =
          found.size() == limit
              ? start
              : collect(range.section, start, limit - found.size(), found);
      if (next != null) {
        return page(found, new OpenPlace(range.section, next));
      }
    }
    return page(found, null);
  }

  /// Counts the executions up to `limit`. It takes one step in each range, and more while
  /// `hasTime`.
  OverviewService.Matches count(int limit, BooleanSupplier hasTime) {
    int count = 0;
    boolean isComplete = true;
    for (Range range : ranges()) {
      // The range alone determines the kind of an untimed entry.
      Predicate<Match> wanted =
          match -> range.section == Section.UNTIMED || isWanted(range.section, progress(match));
      SlotEntry next = range.start;
      do {
        OpenExecutionStore.Scan scan = scan(range.section, next, wanted, limit);
        count += scan.matches().size();
        next = scan.next();
      } while (next != null && count < limit && hasTime.getAsBoolean());
      isComplete &= next == null;
    }
    return new OverviewService.Matches(Math.min(count, limit), isComplete && count <= limit);
  }

  private List<Range> ranges() {
    List<Range> ranges = new ArrayList<>();
    if (states.contains(Kind.RUNNING) || states.contains(Kind.QUEUED)) {
      ranges.add(new Range(Section.DUE, BEFORE_ALL));
    }
    if (states.contains(Kind.RETRYING)) {
      ranges.add(new Range(Section.BACKOFF, BEFORE_ALL));
    }
    for (Untimed state : Untimed.values()) {
      if (state == Untimed.LEASED
          ? states.contains(Kind.RUNNING) || states.contains(Kind.SLEEPING)
          : states.contains(Kind.QUEUED)) {
        ranges.add(
            new Range(
                Section.UNTIMED,
                slots.entry(state.encoded(), 0, Instant.EPOCH, 0, SlotEntry.Cause.SCHEDULE)));
      }
    }
    return ranges;
  }

  /// Adds the matches to `found`, and returns the entry after which the range continues, if any.
  private @Nullable SlotEntry collect(
      Section section, SlotEntry after, int limit, List<Snapshot> found) {
    // A call can start or end at any time, so each entry is listed in the state in which it
    // matched.
    Map<SlotEntry, ExecutionProgress> seen = new HashMap<>();
    OpenExecutionStore.Scan scan =
        scan(
            section,
            after,
            match -> isWanted(section, seen.computeIfAbsent(match.entry(), _ -> progress(match))),
            limit);
    for (Match match : scan.matches()) {
      SlotEntry entry = match.entry();
      ExecutionProgress progress = Objects.requireNonNull(seen.get(entry));
      Open open = new Open(entry, rules.refined(progress, entry), 0);
      found.add(snapshot(match.id(), open, List.of()));
    }
    return scan.next();
  }

  private ExecutionProgress progress(Match match) {
    return rules.of(match.entry(), match.id(), match.status());
  }

  private boolean isWanted(Section section, ExecutionProgress progress) {
    return states.contains(progress.kind())
        && (section == Section.BACKOFF) == (progress.kind() == Kind.RETRYING);
  }

  private OpenExecutionStore.Scan scan(
      Section section, SlotEntry after, Predicate<Match> wanted, int limit) {
    OpenExecutionStore.Search search = new OpenExecutionStore.Search(filter, wanted, limit);
    OpenExecutionStore store = reader.openExecutions();
    return switch (section) {
      case DUE -> store.byStart(search, after, rules.now());
      case BACKOFF -> store.retries(search, after);
      case UNTIMED -> store.inState(search, after, leases(after));
    };
  }

  private LeaseSelection leases(SlotEntry position) {
    boolean running = states.contains(Kind.RUNNING);
    if (position.state() != Untimed.LEASED || running == states.contains(Kind.SLEEPING)) {
      return LeaseSelection.ANY;
    }
    return running ? LeaseSelection.OPEN : LeaseSelection.SUSPENDED;
  }

  private OpenPage page(List<Snapshot> found, @Nullable OpenPlace next) {
    return new OpenPage(found.stream().map(this::withAttempts).iterator(), found.size(), next);
  }

  private Snapshot withAttempts(Snapshot listed) {
    SlotEntry entry = Objects.requireNonNull(listed.open()).entry();
    return entry.attempt() == 1
        ? listed
        : listed.with(listed.execution().with(reader.attempts(entry.job(), entry.due())));
  }

  static Snapshot snapshot(JobId id, Open open, List<Attempt> attempts) {
    SlotEntry entry = open.entry();
    Execution execution =
        new Execution(
            entry.due(), null, null, entry.cause().reason(), attempts, entry.cause().origin());
    return new Snapshot(entry.job(), id, execution, open);
  }
}
