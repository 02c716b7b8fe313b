package io.scheduleddb.web.endpoint;

import io.helidon.http.Status;
import io.scheduleddb.api.JsonBuffer;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.lease.QueueLeases;
import io.scheduleddb.api.lease.WorkerStatus;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.service.JobService.Page;
import io.scheduleddb.api.service.LeaseService;
import io.scheduleddb.api.service.QueueService;
import io.scheduleddb.api.store.QueueStore;
import io.scheduleddb.web.binding.SecretWarnings;
import io.scheduleddb.web.endpoint.common.ListResponse;
import io.scheduleddb.web.endpoint.common.NamespacePages;
import io.scheduleddb.web.endpoint.common.TakeoverBarrier;
import io.scheduleddb.web.http.ApiRequest;
import io.scheduleddb.web.http.ApiResponse;
import io.scheduleddb.web.http.Cursor;
import io.scheduleddb.web.http.LocalNames;
import io.scheduleddb.web.http.QueryParameters;
import io.scheduleddb.web.job.ControlForm;
import io.scheduleddb.web.lease.QueueDiagnosis;
import io.scheduleddb.web.lease.WorkerDirectory;
import io.scheduleddb.web.resource.LeaseWriter;
import io.scheduleddb.web.resource.NotificationFields;
import io.scheduleddb.web.resource.OAuthFields;
import io.scheduleddb.web.resource.QueueFields;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The endpoints under `/queues`.
public final class QueueEndpoints {
  public static final Set<String> QUERY = Set.of("explain", QueryParameters.CONSISTENCY);
  public static final Set<String> LIST_QUERY =
      Set.of("explain", "cursor", "limit", QueryParameters.CONSISTENCY);

  private static final String LIMITED_KEYS =
      "with key_concurrency, a failing job holds its key, so new jobs with a concurrency_key"
          + " get the short retry policy (5 attempts within 15 s) unless they set retry";

  private QueueEndpoints() {}

  public static ApiResponse put(ApiRequest exchange) {
    String name = exchange.name("queue");
    QueueFields fields = QueueFields.read(exchange.content().requiredText(), exchange.rawId());
    QueueService queues = exchange.parts().services().queues();
    Queue wanted = fields.queue(name);
    exchange.parts().services().notifications().check(wanted.notifications());
    SecretWarnings secrets =
        new SecretWarnings(exchange.parts().services().secrets(), exchange.namespace());
    secrets.check(wanted);
    List<String> warnings = new ArrayList<>(secrets.warnings());
    if (wanted.order().fair() && wanted.keyConcurrency() > 0) {
      warnings.add(LIMITED_KEYS);
    }
    if (exchange.query().bool("dry_run")) {
      queues.check(wanted);
      return ApiResponse.ok(settings(wanted, new JsonBuffer().open('{')).close('}'))
          .warning(warnings);
    }
    Reply.QueueSet set = queues.put(wanted, fields.paused);
    if (set.queue().paused()) {
      TakeoverBarrier.await(exchange);
    }
    Status status = set.created() ? Status.CREATED_201 : Status.OK_200;
    return ApiResponse.json(status, settings(set.queue(), new JsonBuffer().open('{')).close('}'))
        .with(exchange.location("/queues/" + exchange.rawId()))
        .warning(warnings);
  }

  public static ApiResponse delete(ApiRequest exchange) {
    exchange.parts().services().queues().delete(exchange.name("queue"));
    return ApiResponse.noContent();
  }

  public static ApiResponse pause(ApiRequest exchange) {
    String reason = ControlForm.read(exchange.content().text(), "reason").reason;
    Queue paused = exchange.parts().services().queues().pause(exchange.name("queue"), reason);
    TakeoverBarrier.await(exchange);
    return ApiResponse.ok(settings(paused, new JsonBuffer().open('{')).close('}'));
  }

  public static ApiResponse resume(ApiRequest exchange) {
    ControlForm.read(exchange.content().text());
    Queue resumed = exchange.parts().services().queues().resume(exchange.name("queue"));
    return ApiResponse.ok(settings(resumed, new JsonBuffer().open('{')).close('}'));
  }

  public static ApiResponse queue(ApiRequest exchange, WorkerDirectory workers) {
    Consistency consistency = exchange.awaitConsistency();
    QueueService.Details shown =
        exchange.parts().services().queues().queue(exchange.name("queue"), consistency);
    JsonBuffer out = new JsonBuffer();
    writer(exchange, List.of(shown), workers).accept(shown, out);
    return ApiResponse.ok(out);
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
        writer(exchange, page.items(), workers),
        shown -> shown.queue().name());
  }

  /// Returns a writer for `queues`, after asking all members once for their workers.
  private static BiConsumer<QueueService.Details, JsonBuffer> writer(
      ApiRequest exchange, List<QueueService.Details> queues, WorkerDirectory workers) {
    Set<String> names = Set.copyOf(queues.stream().map(each -> each.queue().name()).toList());
    boolean askMembers = exchange.query().consistency() != Consistency.LOCAL;
    Map<String, List<WorkerStatus>> pollers = workers.pollers(names, exchange.parts(), askMembers);
    LeaseService leases = exchange.parts().services().leases();
    boolean explains = exchange.query().bool("explain");
    return (shown, out) -> {
      String name = shown.queue().name();
      write(shown, out);
      QueueLeases held = leases.leasesOf(name);
      List<WorkerStatus> polling = pollers.getOrDefault(name, List.of());
      write(held, polling, out);
      if (explains) {
        new QueueDiagnosis(
                shown,
                exchange.parts().services().queues().constraints(name),
                polling,
                held.holders(),
                exchange.parts().clock().instant())
            .write(out);
      }
      out.close('}');
    };
  }

  private static void write(QueueLeases leases, List<WorkerStatus> pollers, JsonBuffer out) {
    if (leases.leased() > 0) {
      out.name("leased").number(leases.leased());
    }
    List<WorkerStatus> all = Stream.concat(leases.holders().stream(), pollers.stream()).toList();
    if (!all.isEmpty()) {
      out.name("workers").open('[');
      WorkerDirectory.merged(all).forEach(worker -> LeaseWriter.write(worker, out));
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

  /// Writes the rate, or nothing if it is null.
  static void write(String name, Queue.@Nullable Rate rate, JsonBuffer out) {
    if (rate != null) {
      out.name(name).open('{').name("starts").number(rate.starts());
      out.name("per").text(rate.period().toString());
      if (rate.burst() > 0) {
        out.name("burst").number(rate.burst());
      }
      out.close('}');
    }
  }

  private static JsonBuffer settings(Queue queue, JsonBuffer out) {
    LocalNames.write("name", queue.name(), out);
    write("rate", queue.rate(), out);
    if (queue.concurrency() > 0) {
      out.name("concurrency").number(queue.concurrency());
    }
    out.name("key_concurrency").number(queue.keyConcurrency());
    write("key_rate", queue.keyRate(), out);
    if (queue.order().fair()) {
      out.name("order").text("fair");
    }
    if (queue.order().strictPriority()) {
      out.name("strict_priority").bool(true);
    }
    if (queue.keepCompleted() != null) {
      out.name("keep_completed").text(queue.keepCompleted().toString());
    }
    if (queue.oauth() != null) {
      OAuthFields.write("oauth2", queue.oauth(), out);
    }
    out.maybeText("signing_secret", queue.signingSecret());
    NotificationFields.write(queue.notifications(), out);
    out.name("paused").bool(queue.paused());
    out.maybeText("reason", queue.reason());
    return out;
  }
}
