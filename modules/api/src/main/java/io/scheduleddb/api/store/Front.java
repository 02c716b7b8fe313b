package io.scheduleddb.api.store;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/// Selects the first rows of an order that all namespaces share, such as that of deadlines.
///
/// @param until the latest time of a row, if the rows have one
/// @param without the numbers of at most [#MAX_WITHOUT] namespaces whose rows are left out
public record Front(Instant until, List<Long> without, int limit) {
  /// How many namespaces with a backlog the others can overtake.
  public static final int MAX_WITHOUT = 8;

  /// The low bits of a job's number. The others are the number of its namespace.
  public static final int JOB_BITS = 40;

  /// Each page behind the first is smaller by this factor.
  private static final int PAGE_DIVISOR = 4;

  private static final Instant NO_END = Instant.ofEpochMilli(Long.MAX_VALUE);

  public Front {
    without = List.copyOf(without);
  }

  /// Selects the first `limit` rows.
  public static Front of(int limit) {
    return upTo(NO_END, limit);
  }

  /// Selects the first `limit` rows whose time isn't after `until`.
  public static Front upTo(Instant until, int limit) {
    return new Front(until, List.of(), limit);
  }

  /// Returns whether the rows of a job can be selected.
  public boolean has(long job) {
    return !without.contains(job >> JOB_BITS);
  }

  /// Returns whether a row of a job with this time can be selected.
  public boolean has(long job, Instant time) {
    return has(job) && !time.isAfter(until);
  }

  /// Returns these rows, preceded by the first ones of the namespaces that a backlog would keep
  /// waiting. While a page is full, another one is read without the namespace that has most of its
  /// rows. That skips over the backlog in an index, which costs far less than handling it.
  ///
  /// @param job returns the number of a row's job
  public <T> List<T> readInTurn(Function<Front, List<T>> read, ToLongFunction<T> job) {
    List<T> page = read.apply(this);
    SequencedSet<T> rows = new LinkedHashSet<>(page);
    List<Long> busy = new ArrayList<>(without);
    for (int size = limit; page.size() == size && busy.size() < MAX_WITHOUT; ) {
      Map<Long, Integer> counts = new TreeMap<>();
      page.forEach(row -> counts.merge(job.applyAsLong(row) >> JOB_BITS, 1, Integer::sum));
      busy.add(Collections.max(counts.entrySet(), Map.Entry.comparingByValue()).getKey());
      size = Math.ceilDiv(limit, PAGE_DIVISOR);
      page = read.apply(new Front(until, busy, size));
      page.reversed().forEach(rows::addFirst);
    }
    return List.copyOf(rows);
  }
}
