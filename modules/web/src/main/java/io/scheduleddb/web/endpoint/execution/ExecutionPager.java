package io.scheduleddb.web.endpoint.execution;

import io.scheduleddb.api.ResultPage;
import io.scheduleddb.api.ScanBudget;
import io.scheduleddb.api.delivery.HistoryEntry;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.service.ExecutionService.OpenPage;
import io.scheduleddb.api.service.ExecutionService.OpenPlace;
import io.scheduleddb.api.service.ExecutionService.Snapshot;
import io.scheduleddb.api.service.NodeServices;
import io.scheduleddb.web.endpoint.common.ChildFilter;
import io.scheduleddb.web.http.ApiRequest;
import io.scheduleddb.web.http.Cursor;
import java.time.Instant;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/// Reads consecutive pages of the executions that match a request, first the open and then the
/// finished ones, starting at the request's cursor.
final class ExecutionPager {
  /// The position before the most recently finished execution.
  private static final HistoryEntry.Place FIRST_FINISHED =
      new HistoryEntry.Place(Instant.ofEpochMilli(Long.MAX_VALUE), 0, Instant.EPOCH);

  private final ApiRequest request;
  private final NodeServices node;
  private final ExecutionQuery query;
  private final ScanBudget budget = new ScanBudget();
  private Consistency consistency;
  private @Nullable OpenPlace openAfter;
  private HistoryEntry.@Nullable Place finishedAfter;

  ExecutionPager(ApiRequest request, ExecutionQuery query) {
    this.request = request;
    this.node = request.parts();
    this.query = query;
    openAfter = query.states().isEmpty() ? null : Cursor.openPlace(request.query());
    finishedAfter = openAfter == null ? Cursor.place(request.query()) : null;
    consistency = request.awaitConsistency();
  }

  /// Returns whether another page follows the last one, and the request has time to read it.
  boolean canContinue() {
    return cursor() != null && budget.hasTime();
  }

  /// Returns the cursor after the last page, or null at the end.
  @Nullable String cursor() {
    return finishedAfter != null
        ? Cursor.of(finishedAfter)
        : openAfter == null ? null : Cursor.of(openAfter);
  }

  /// Returns the next page that has a match. It is empty at the end, or if the time runs out.
  ResultPage<Snapshot, String> next(int limit) {
    ResultPage<Snapshot, String> page;
    do {
      page = ChildFilter.ofJobs(request, read(limit), Snapshot::id);
      consistency = Consistency.LOCAL;
    } while (canContinue() && !page.items().hasNext());
    return page;
  }

  private ResultPage<Snapshot, String> read(int limit) {
    if (query.states().isEmpty() || finishedAfter != null) {
      return finished(limit);
    }
    OpenPage open =
        node.services()
            .executions()
            .open(query.filter(), query.states(), openAfter, limit, consistency);
    openAfter = open.next();
    if (openAfter != null || query.filter().outcomes().isEmpty()) {
      return new ResultPage<>(open.items(), false, cursor());
    }
    if (open.size() == limit) {
      finishedAfter = FIRST_FINISHED;
      return new ResultPage<>(open.items(), false, cursor());
    }
    ResultPage<Snapshot, String> finished = finished(limit - open.size());
    return new ResultPage<>(withoutRepeats(open.items(), finished.items()), false, finished.next());
  }

  private ResultPage<Snapshot, String> finished(int limit) {
    ResultPage<HistoryEntry, HistoryEntry.Place> page =
        node.redeliveries().settled(query.filter(), finishedAfter, limit, consistency);
    finishedAfter = page.next();
    Iterator<Snapshot> items =
        stream(page.items())
            .map(it -> new Snapshot(it.job(), it.id(), it.execution(), null))
            .iterator();
    return new ResultPage<>(items, page.read(), cursor());
  }

  /// Concatenates the two parts of a page. An execution that ended between their reads is in both,
  /// and is listed only once.
  private static Iterator<Snapshot> withoutRepeats(
      Iterator<Snapshot> open, Iterator<Snapshot> finished) {
    Set<Map.Entry<Long, Instant>> listed = new HashSet<>();
    return Stream.concat(stream(open), stream(finished))
        .filter(it -> listed.add(Map.entry(it.job(), it.execution().due())))
        .iterator();
  }

  private static <T> Stream<T> stream(Iterator<T> items) {
    return StreamSupport.stream(
        Spliterators.spliteratorUnknownSize(items, Spliterator.ORDERED), false);
  }
}
