package io.scheduleddb.web.endpoint;

import io.scheduleddb.api.ResultPage;
import io.scheduleddb.api.delivery.HistoryEntry;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.service.ExecutionService.OpenPage;
import io.scheduleddb.api.service.ExecutionService.OpenPlace;
import io.scheduleddb.api.service.ExecutionService.Snapshot;
import io.scheduleddb.api.service.JobService;
import io.scheduleddb.web.http.ApiRequest;
import io.scheduleddb.web.http.ApiResponse;
import io.scheduleddb.web.http.Cursor;
import io.scheduleddb.web.http.QueryParameters;
import io.scheduleddb.web.job.ExecutionWriter;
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

/// `GET /executions`, which lists the open executions and then the finished ones.
public final class ExecutionListEndpoints {
  public static final Set<String> QUERY =
      Set.of(
          "status",
          "job",
          "label",
          "queue",
          "error_type",
          "error",
          "from",
          "to",
          "cursor",
          "limit",
          QueryParameters.CONSISTENCY);

  /// The position before the most recently finished execution.
  private static final HistoryEntry.Place FIRST_FINISHED =
      new HistoryEntry.Place(Instant.ofEpochMilli(Long.MAX_VALUE), 0, Instant.EPOCH);

  private ExecutionListEndpoints() {}

  public static ApiResponse list(ApiRequest exchange) {
    int limit = exchange.query().count("limit", ListResponse.DEFAULT_LIMIT, ListResponse.MAX_LIMIT);
    JobService jobs = exchange.parts().scheduling();
    return new ListResponse<Snapshot, String>(
            out -> out.name("executions"),
            (it, out) ->
                ExecutionWriter.open(it, jobs.webhookId(it.id(), it.execution().due()), out)
                    .close('}'),
            cursor -> cursor)
        .respond(exchange, page(exchange, ExecutionQuery.read(exchange), limit));
  }

  private static ResultPage<Snapshot, String> page(
      ApiRequest exchange, ExecutionQuery query, int limit) {
    OpenPlace openAfter = query.states().isEmpty() ? null : Cursor.openPlace(exchange.query());
    HistoryEntry.Place after = openAfter == null ? Cursor.place(exchange.query()) : null;
    Consistency consistency = exchange.awaitConsistency();
    if (query.states().isEmpty() || after != null) {
      return finished(exchange, query, after, limit, consistency);
    }
    OpenPage open =
        exchange
            .parts()
            .services()
            .executions()
            .open(query.filter(), query.states(), openAfter, limit, consistency);
    if (open.next() != null || query.filter().outcomes().isEmpty()) {
      return new ResultPage<>(
          open.items(), false, open.next() == null ? null : Cursor.of(open.next()));
    }
    if (open.size() == limit) {
      return new ResultPage<>(open.items(), false, Cursor.of(FIRST_FINISHED));
    }
    ResultPage<Snapshot, String> finished =
        finished(exchange, query, null, limit - open.size(), consistency);
    return new ResultPage<>(withoutRepeats(open.items(), finished.items()), false, finished.next());
  }

  private static ResultPage<Snapshot, String> finished(
      ApiRequest exchange,
      ExecutionQuery query,
      HistoryEntry.@Nullable Place after,
      int limit,
      Consistency consistency) {
    ResultPage<HistoryEntry, HistoryEntry.Place> page =
        exchange.parts().redeliveries().settled(query.filter(), after, limit, consistency);
    Iterator<Snapshot> items =
        stream(page.items())
            .map(it -> new Snapshot(it.job(), it.id(), it.execution(), null))
            .iterator();
    return new ResultPage<>(
        items, page.read(), page.next() == null ? null : Cursor.of(page.next()));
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
