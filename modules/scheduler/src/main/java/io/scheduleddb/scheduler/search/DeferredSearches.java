package io.scheduleddb.scheduler.search;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.schedule.WorkMeter;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.scheduler.config.SearchExecutor;
import io.scheduleddb.scheduler.coordination.CalendarCache;
import io.scheduleddb.scheduler.search.SearchResults.SearchValue;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Finds due instants for the dispatcher without ever doing much work on the dispatcher's thread.
///
/// A search runs inline within an [InlineBudget]. Beyond that it throws [SearchDeferredException].
/// The caller, which must not have changed anything yet, passes the exception to [#defer] and sets
/// its work aside. The search then runs in the background, and the caller is resumed and repeats
/// its decision, now with the result available. Results accumulate per job until all its callers
/// have called [#forget], so each repetition gets further than the previous one.
///
/// The budget affects only when a result is available, never its value.
public final class DeferredSearches implements DueSource {
  /// How far beyond the current time a background search looks, so that the result is still up to
  /// date when the dispatcher uses it.
  private static final Duration MARGIN = Duration.ofSeconds(1);

  private final JobStore.Reader reader;
  private final DirectSearches direct;
  private final SearchLanes lanes = new SearchLanes();
  private final InlineBudget budget = new InlineBudget();
  private final Map<Object, Caller> callers = new HashMap<>();
  private final Map<JobId, Shared> jobs = new HashMap<>();
  private Instant now = Instant.EPOCH;

  /// @param task the caller's latest search, which may have finished
  private record Caller(JobId job, SearchLanes.Task task) {}

  /// The search results of one job, and the number of callers that are using them.
  private static final class Shared {
    private int callers;
    private @Nullable SearchResults results;
  }

  public DeferredSearches(JobStore.Reader reader, CalendarCache calendars) {
    this.reader = reader;
    this.direct = new DirectSearches(calendars);
  }

  /// Sets the executor for deferred searches. Call this before the first search is deferred.
  public void runOn(SearchExecutor executor) {
    lanes.runOn(executor);
  }

  @Override
  public Search search(JobSpec spec, @Nullable Instant until) {
    return new BoundedSearch(spec, until, results(spec));
  }

  @Override
  public @Nullable String exclusion(JobSpec spec, Instant at) {
    SearchResults results = results(spec);
    SearchValue<String> known = results == null ? null : results.exclusion(at);
    return known != null
        ? known.value()
        : budget
            .meter(spec.id(), () -> new Query.Exclusion(at))
            .<@Nullable String>measure(() -> direct.exclusion(spec, at));
  }

  private @Nullable SearchResults results(JobSpec spec) {
    Shared shared = jobs.isEmpty() ? null : jobs.get(spec.id());
    SearchResults results = shared == null ? null : shared.results;
    return results != null && results.appliesTo(spec, direct.calendars()) ? results : null;
  }

  /// Queues the search that `cause` asks for. A later [#poll] runs `resume` when it has finished.
  ///
  /// @param caller identifies the work that waits, for [#forget]
  public void defer(Object caller, SearchDeferredException cause, Runnable resume) {
    Shared shared = jobs.computeIfAbsent(cause.job(), _ -> new Shared());
    shared.callers++;
    forget(caller);
    SearchLanes.Task task = new Background(cause.job(), cause.query(), shared, resume);
    callers.put(caller, new Caller(cause.job(), task));
    lanes.add(task);
  }

  /// Cancels the search of a caller and gives up its results. Does nothing if it has none.
  public void forget(Object caller) {
    Caller forgotten = callers.isEmpty() ? null : callers.remove(caller);
    if (forgotten != null) {
      lanes.cancel(forgotten.task);
      if (--Objects.requireNonNull(jobs.get(forgotten.job)).callers == 0) {
        jobs.remove(forgotten.job);
      }
    }
  }

  /// Forgets all callers.
  public void clear() {
    List.copyOf(callers.keySet()).forEach(this::forget);
  }

  /// Resumes the callers whose searches have finished.
  public void poll(Instant now) {
    this.now = now;
    budget.advance(now);
    lanes.poll();
  }

  /// Returns the number of searches that are queued or running.
  public int size() {
    return lanes.size();
  }

  /// Returns the number of searches of one namespace that are queued or running.
  public int size(NamespaceName namespace) {
    return lanes.size(namespace);
  }

  /// Answers from earlier results where it can, and otherwise searches within one budget.
  private final class BoundedSearch implements Search {
    private final @Nullable Instant until;
    private final @Nullable SearchResults results;
    private final WorkMeter meter;
    private Instant first = Instant.MAX;
    private Instant latest = Instant.MIN;
    private final Search inline;

    BoundedSearch(JobSpec spec, @Nullable Instant until, @Nullable SearchResults results) {
      this.until = until;
      this.results = results;
      this.inline = direct.search(spec, until);
      this.meter = budget.meter(spec.id(), this::query);
    }

    @Override
    public @Nullable Instant next(Instant after) {
      first = after.isBefore(first) ? after : first;
      latest = after;
      SearchValue<Instant> known = results == null ? null : results.next(after);
      return known != null
          ? known.value()
          : meter.<@Nullable Instant>measure(() -> inline.next(after));
    }

    /// Returns the query to run in the background. It also covers the instants that were already
    /// found inline, so that the repeated decision spends no budget on them.
    private Query query() {
      return until == null
          ? new Query.Next(latest)
          : new Query.Series(first, latest.isAfter(until) ? latest : until);
    }
  }

  /// A background search. It reads its job only when it runs, so a queued search takes little
  /// memory.
  private final class Background extends SearchLanes.Task {
    private final JobId id;
    private final Query query;
    private final Shared shared;
    private final Runnable resume;
    private final Instant queuedAt = now;

    Background(JobId id, Query query, Shared shared, Runnable resume) {
      super(id.namespace());
      this.id = id;
      this.query = query;
      this.shared = shared;
      this.resume = resume;
    }

    @Override
    Supplier<@Nullable SearchResults> start() {
      Duration waited = now.isAfter(queuedAt) ? Duration.between(queuedAt, now) : Duration.ZERO;
      Query current = query.delayedBy(waited.plus(MARGIN));
      SearchResults earlier = shared.results;
      return () -> {
        Job job = reader.job(id);
        return job == null ? null : SearchResults.of(job.spec(), current, earlier, direct);
      };
    }

    @Override
    void finish(@Nullable SearchResults results) {
      shared.results = results;
      resume.run();
    }
  }
}
