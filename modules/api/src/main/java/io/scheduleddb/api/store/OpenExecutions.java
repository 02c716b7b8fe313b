package io.scheduleddb.api.store;

import io.scheduleddb.api.delivery.ExecutionState.Untimed;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.JobSpec;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A query for some of a job's open executions, oldest first.
///
/// A job can have thousands, so a decision about one of them must not read them all. The store
/// applies the filter to its index, and [#stream] reads only the pages that the caller consumes.
/// Each page is a separate read, so outside a transaction the pages aren't one snapshot.
public record OpenExecutions(Source source, long job, Filter filter) {
  private static final int PAGE = 8;
  private static final Set<Untimed> ALL_UNTIMED = Set.of(Untimed.values());
  private static final Range ALL_STARTS =
      new Range(Long.MIN_VALUE, JobSpec.LAST_START.toEpochMilli());
  private static final Range EMPTY = new Range(0, -1);
  private static final Filter ALL =
      new Filter(new Range(Long.MIN_VALUE, Long.MAX_VALUE), ALL_STARTS, ALL_UNTIMED, false);

  /// A view of the store that can run these queries.
  public interface Source {
    /// Returns the first `limit` of a job's entries that match, ordered by scheduled time.
    List<SlotEntry> entries(long job, Filter filter, int limit);
  }

  /// A range of epoch milliseconds that includes both ends.
  public record Range(long first, long last) {
    public boolean isEmpty() {
      return first > last;
    }

    private Range limitedTo(long from, long to) {
      return new Range(Math.max(first, from), Math.min(last, to));
    }
  }

  /// The conditions of a query.
  ///
  /// @param due the scheduled times that match
  /// @param starts the start times with which a timed entry matches
  /// @param states the other states that match
  /// @param regularOnly whether redeliveries and backfills are left out
  public record Filter(Range due, Range starts, Set<Untimed> states, boolean regularOnly) {}

  /// Returns the query for all open executions of a job.
  public static OpenExecutions of(Source source, long job) {
    return new OpenExecutions(source, job, ALL);
  }

  /// Selects the executions with an earlier scheduled time.
  public OpenExecutions before(Instant due) {
    return dueIn(Long.MIN_VALUE, due.toEpochMilli() - 1);
  }

  /// Selects the executions with a later scheduled time.
  public OpenExecutions after(Instant due) {
    return dueIn(due.toEpochMilli() + 1, Long.MAX_VALUE);
  }

  /// Selects the execution with this scheduled time.
  public OpenExecutions at(Instant due) {
    return dueIn(due.toEpochMilli(), due.toEpochMilli());
  }

  /// Selects the executions that overlap policies consider, which leaves out redeliveries,
  /// backfills and held executions.
  public OpenExecutions regular() {
    Set<Untimed> states = EnumSet.complementOf(EnumSet.of(Untimed.HELD));
    states.retainAll(filter.states);
    return with(new Filter(filter.due, filter.starts, states, true));
  }

  /// Selects the executions in these states, instead of any states that were selected before.
  public OpenExecutions in(Untimed... states) {
    return withStates(EMPTY, states);
  }

  /// Like [#in], and also selects the executions that have a start time.
  public OpenExecutions timedOr(Untimed... states) {
    return withStates(ALL_STARTS, states);
  }

  /// Like [#in], for the executions that have a start time later than `time`.
  public OpenExecutions startingAfter(Instant time) {
    return withStates(ALL_STARTS.limitedTo(time.toEpochMilli() + 1, Long.MAX_VALUE));
  }

  /// Returns the oldest matching entry, or null.
  public @Nullable SlotEntry first() {
    List<SlotEntry> first = source.entries(job, filter, 1);
    return first.isEmpty() ? null : first.getFirst();
  }

  public boolean isEmpty() {
    return first() == null;
  }

  /// Returns the matching entries, which are read on demand.
  public Stream<SlotEntry> stream() {
    return Stream.iterate(page(), page -> !page.isEmpty(), this::nextPage).flatMap(List::stream);
  }

  private List<SlotEntry> page() {
    return source.entries(job, filter, PAGE);
  }

  private List<SlotEntry> nextPage(List<SlotEntry> page) {
    return page.size() < PAGE ? List.of() : after(page.getLast().due()).page();
  }

  private OpenExecutions dueIn(long first, long last) {
    return with(
        new Filter(
            filter.due.limitedTo(first, last), filter.starts, filter.states, filter.regularOnly));
  }

  private OpenExecutions withStates(Range starts, Untimed... states) {
    return with(new Filter(filter.due, starts, Set.of(states), filter.regularOnly));
  }

  private OpenExecutions with(Filter other) {
    return new OpenExecutions(source, job, other);
  }
}
