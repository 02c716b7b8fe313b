package io.scheduleddb.scheduler.service;

import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.delivery.HistoryEntry;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.service.ExecutionProgress;
import io.scheduleddb.api.service.ExecutionProgress.Kind;
import io.scheduleddb.api.service.ExecutionService.Open;
import io.scheduleddb.api.service.ExecutionService.OpenPage;
import io.scheduleddb.api.service.ExecutionService.OpenPlace;
import io.scheduleddb.api.service.ExecutionService.Section;
import io.scheduleddb.api.service.ExecutionService.Snapshot;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.store.OpenExecutionStore;
import io.scheduleddb.api.store.OpenExecutionStore.Match;
import io.scheduleddb.scheduler.config.Slots;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Reads one page of open executions. Each [Section] is a range of an index, so the entries of jobs
/// that aren't due yet are never read, however many there are.
record OpenExecutionLister(
    JobStore.Reader reader,
    Slots slots,
    ProgressRules rules,
    HistoryEntry.Filter filter,
    Set<Kind> states) {
  private static final SlotEntry BEFORE_ALL = new SlotEntry(0, Instant.EPOCH, 0, Instant.EPOCH, 0);

  OpenPage page(@Nullable OpenPlace after, int limit) {
    List<Snapshot> found = new ArrayList<>();
    for (Section section : Section.values()) {
      if ((after != null && section.compareTo(after.section()) < 0) || !isWanted(section)) {
        continue;
      }
      SlotEntry start =
          after != null && after.section() == section ? after.after() : start(section);
      if (found.size() == limit) {
        return page(found, new OpenPlace(section, start));
      }
      SlotEntry next = scan(section, start, limit - found.size(), found);
      if (next != null) {
        return page(found, new OpenPlace(section, next));
      }
    }
    return page(found, null);
  }

  private boolean isWanted(Section section) {
    return switch (section) {
      case DUE, UNTIMED -> states.contains(Kind.RUNNING) || states.contains(Kind.WAITING);
      case BACKOFF -> states.contains(Kind.RETRYING);
    };
  }

  private SlotEntry start(Section section) {
    return switch (section) {
      case DUE, BACKOFF -> BEFORE_ALL;
      case UNTIMED ->
          slots.entry(
              JobSpec.LAST_START.plusMillis(1), 0, Instant.EPOCH, 0, SlotEntry.Cause.SCHEDULE);
    };
  }

  /// Adds the matches to `found`, and returns the entry after which the section continues, if any.
  private @Nullable SlotEntry scan(
      Section section, SlotEntry after, int limit, List<Snapshot> found) {
    // A call can start or end at any time, so each entry is listed in the state in which it
    // matched.
    Map<SlotEntry, ExecutionProgress> seen = new HashMap<>();
    Predicate<Match> wanted =
        match -> {
          ExecutionProgress progress = rules.of(match.entry(), match.id(), match.status());
          seen.put(match.entry(), progress);
          return states.contains(progress.kind())
              && (section == Section.BACKOFF) == (progress.kind() == Kind.RETRYING);
        };
    OpenExecutionStore.Search search = new OpenExecutionStore.Search(filter, wanted, limit);
    OpenExecutionStore store = reader.openExecutions();
    OpenExecutionStore.Scan scan =
        switch (section) {
          case DUE -> store.byStart(search, after, rules.now());
          case BACKOFF -> store.retries(search, after);
          case UNTIMED -> store.byStart(search, after, Instant.MAX);
        };
    for (Match match : scan.matches()) {
      SlotEntry entry = match.entry();
      ExecutionProgress progress = Objects.requireNonNull(seen.get(entry));
      Open open = new Open(entry, ProgressRules.refined(progress, entry, reader), 0);
      found.add(snapshot(match.id(), open, List.of()));
    }
    return scan.next();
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
