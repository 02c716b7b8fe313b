package io.scheduleddb.web.endpoint;

import io.scheduleddb.api.JsonBuffer;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.lease.QueueLeases;
import io.scheduleddb.api.lease.WorkerStatus;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.service.JobService.Page;
import io.scheduleddb.api.service.LeaseService;
import io.scheduleddb.api.service.QueueService;
import io.scheduleddb.api.store.LargestKeys;
import io.scheduleddb.api.store.QueueStore;
import io.scheduleddb.api.store.RetryCounts;
import io.scheduleddb.web.endpoint.common.ListResponse;
import io.scheduleddb.web.endpoint.common.NamespacePages;
import io.scheduleddb.web.endpoint.common.UnknownNames;
import io.scheduleddb.web.http.ApiRequest;
import io.scheduleddb.web.http.ApiResponse;
import io.scheduleddb.web.http.Cursor;
import io.scheduleddb.web.http.LocalNames;
import io.scheduleddb.web.http.QueryParameters;
import io.scheduleddb.web.lease.QueueDiagnosis;
import io.scheduleddb.web.lease.WorkerDirectory;
import io.scheduleddb.web.resource.LeaseWriter;
import io.scheduleddb.web.resource.QueueSchema;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/// The endpoints that read queues.
public final class QueueEndpoints {
  public static final Set<String> QUERY = Set.of("explain", QueryParameters.CONSISTENCY);
  public static final Set<String> LIST_QUERY =
      Set.of("explain", "cursor", "limit", QueryParameters.CONSISTENCY);

  private QueueEndpoints() {}

  public static ApiResponse queue(ApiRequest exchange, WorkerDirectory workers) {
    Consistency consistency = exchange.awaitConsistency();
    QueueService.Details shown =
        exchange.parts().services().queues().queue(exchange.name("queue"), consistency);
    JsonBuffer out = new JsonBuffer();
    writer(exchange, List.of(shown), workers).accept(shown, out);
    if (exchange.query().bool("explain")) {
      write(
          exchange.parts().services().queues().largestKeys(shown.queue().name()),
          exchange.parts().clock().instant(),
          out);
    }
    return ApiResponse.ok(out.close('}'));
  }

  public static ApiResponse list(ApiRequest exchange, WorkerDirectory workers) {
    QueryParameters query = exchange.query();
    int limit = query.count("limit", ListResponse.DEFAULT_LIMIT, ListResponse.MAX_LIMIT);
    QueueService queues = exchange.parts().services().queues();
    Consistency consistency = exchange.awaitConsistency();
    Page<QueueService.Details> page =
        NamespacePages.of(
            exchange.in(),
            Cursor.text(query),
            limit,
            (after, most) -> queues.queues(after, most, consistency),
            shown -> shown.queue().name());
    return ListResponse.named(
        exchange,
        "queues",
        page,
        writer(exchange, page.items(), workers).andThen((_, out) -> out.close('}')),
        shown -> shown.queue().name());
  }

  /// Returns a writer for `queues`, after asking all members once for their workers. It leaves each
  /// object open.
  private static BiConsumer<QueueService.Details, JsonBuffer> writer(
      ApiRequest exchange, List<QueueService.Details> queues, WorkerDirectory workers) {
    Set<String> names = Set.copyOf(queues.stream().map(each -> each.queue().name()).toList());
    boolean askMembers = exchange.query().consistency() != Consistency.LOCAL;
    Map<String, List<WorkerStatus>> pollers =
        workers.pollers(names, exchange.parts(), askMembers).byQueue();
    LeaseService leases = exchange.parts().services().leases();
    boolean explains = exchange.query().bool("explain");
    RetryCounts retries =
        explains
            ? exchange.parts().services().executions().retryCounts(exchange.in())
            : RetryCounts.NONE;
    return (shown, out) -> {
      String name = shown.queue().name();
      write(shown, out);
      QueueLeases held = leases.leasesOf(name);
      List<WorkerStatus> polling = pollers.getOrDefault(name, List.of());
      write(held, polling, out);
      if (explains) {
        // A queue that workers poll isn't misspelled, even if it has no jobs yet.
        boolean isUsed = shown.load().waiting() > 0 || !polling.isEmpty();
        new QueueDiagnosis(
                shown,
                exchange.parts().services().queues().constraints(name),
                polling,
                held.holders(),
                isUsed || queues.size() > 1 ? null : UnknownNames.ofQueue(exchange, name),
                exchange.parts().clock().instant())
            .write(out);
        // The `apply` of released CLIs rejects a plain list of queues that has a further field.
        if (shown.load().sleeping() > 0) {
          out.name("sleeping").number(shown.load().sleeping());
        }
        write(retries, name, out);
      }
    };
  }

  private static void write(RetryCounts retries, String queue, JsonBuffer out) {
    Integer count = retries.byQueue().get(queue);
    if (count != null) {
      out.name("retrying").number(count);
    }
    if (!retries.isComplete()) {
      out.name("retrying_complete").bool(false);
    }
  }

  private static void write(LargestKeys largest, Instant now, JsonBuffer out) {
    out.name("keys").open('[');
    for (LargestKeys.Key key : largest.keys()) {
      out.open('{').name("key").text(key.name()).name("waiting").number(key.waiting());
      out.name("waiting_since").instant(key.oldest());
      out.maybeInstant("held_until", key.heldUntil().isAfter(now) ? key.heldUntil() : null);
      out.close('}');
    }
    out.close(']').name("keys_complete").bool(largest.isComplete());
  }

  private static void write(QueueLeases leases, List<WorkerStatus> pollers, JsonBuffer out) {
    if (leases.leased() > 0) {
      out.name("leased").number(leases.leased());
    }
    List<WorkerStatus> all = Stream.concat(leases.holders().stream(), pollers.stream()).toList();
    if (!all.isEmpty()) {
      out.name("workers").open('[');
      WorkerDirectory.merged(all).forEach(worker -> LeaseWriter.open(worker, out).close('}'));
      out.close(']');
    }
  }

  private static void write(QueueService.Details shown, JsonBuffer out) {
    QueueStore.Load load = shown.load();
    settings(shown.queue(), out.open('{')).name("waiting").number(load.waiting());
    out.maybeInstant("waiting_since", load.oldest());
    out.maybeInstant("held_until", load.heldUntil());
    if (shown.queue().isLimited()) {
      out.name("in_flight").number(load.inFlight());
    }
  }

  static JsonBuffer settings(Queue queue, JsonBuffer out) {
    LocalNames.write("name", queue.name(), out);
    QueueSchema.write(queue, out).name("paused").bool(queue.paused());
    out.maybeText("reason", queue.reason());
    return out;
  }
}
