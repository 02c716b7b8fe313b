package io.scheduleddb.web.endpoint.execution;

import io.helidon.http.HeaderName;
import io.helidon.http.HeaderNames;
import io.scheduleddb.api.JsonBuffer;
import io.scheduleddb.api.NameSyntax;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.job.HandlerKey;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.lease.LeaseRequest;
import io.scheduleddb.api.lease.LeaseStatus;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.service.Services;
import io.scheduleddb.api.step.ResumableHandlers;
import io.scheduleddb.api.telemetry.Telemetry;
import io.scheduleddb.web.binding.BoundServices;
import io.scheduleddb.web.endpoint.common.ListResponse;
import io.scheduleddb.web.http.ApiRequest;
import io.scheduleddb.web.http.ApiResponse;
import io.scheduleddb.web.http.Cursor;
import io.scheduleddb.web.http.QueryParameters;
import io.scheduleddb.web.lease.RecentWorkers;
import io.scheduleddb.web.lease.WaitingWorkers;
import io.scheduleddb.web.lease.WorkerDirectory;
import io.scheduleddb.web.resource.LeaseWriter;
import io.scheduleddb.web.resource.PollForm;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/// The endpoints that open and list leases.
public record LeaseEndpoints(
    WaitingWorkers waiting,
    RecentWorkers recent,
    WorkerDirectory directory,
    Telemetry.Deliveries telemetry) {
  public static final Set<String> QUERY =
      Set.of("queue", "job", "cursor", "limit", QueryParameters.CONSISTENCY);

  /// A header instead of a field, because earlier releases ignore only unknown headers.
  private static final HeaderName PREFETCH = HeaderNames.create("Scheduled-Db-Prefetch");

  private static final Pattern LEASE_COUNT = Pattern.compile("\\d{1,2}|100");

  /// `POST /queues/{name}/leases`.
  public ApiResponse poll(ApiRequest exchange) {
    String queue = exchange.name("queue");
    PollForm form = PollForm.read(exchange.content().requiredText());
    List<GrantedLease> leases =
        poll(exchange, form.request(queue).withPrefetch(prefetch(exchange)), form.maxWait());
    LeaseWriter writer = new LeaseWriter(exchange.parts().scheduling());
    JsonBuffer out = new JsonBuffer().open('{').name("leases").open('[');
    leases.forEach(lease -> writer.write(lease, out));
    return ApiResponse.ok(out.close(']').close('}'));
  }

  private static int prefetch(ApiRequest exchange) {
    String text = exchange.header(PREFETCH);
    if (text != null && !LEASE_COUNT.matcher(text).matches()) {
      throw new ProblemException(
          Problem.Kind.INVALID_REQUEST,
          "the header Scheduled-Db-Prefetch is \"%.20s\", but must be a whole number from 0 to 100"
              .formatted(text));
    }
    return text == null ? 0 : Integer.parseInt(text);
  }

  private List<GrantedLease> poll(ApiRequest exchange, LeaseRequest request, Duration wait) {
    // A key that may not poll this queue must not end or displace the polls of others.
    BoundServices.requireWholeQueue(exchange.rights(), exchange.rawId());
    recent.seen(request, exchange.parts().clock().instant());
    for (String handler : request.handlers()) {
      telemetry.handlerSeen(new HandlerKey(request.queue(), ResumableHandlers.plain(handler)));
    }
    try (WaitingWorkers.Poll poll = waiting.add(request)) {
      List<GrantedLease> leases = new LongPoll(exchange, request, poll, directory).run(wait);
      poll.leased(leases.size());
      return leases;
    }
  }

  /// `GET /leases`.
  public static ApiResponse list(ApiRequest exchange) {
    QueryParameters query = exchange.query();
    int limit = query.count("limit", ListResponse.DEFAULT_LIMIT, ListResponse.MAX_LIMIT);
    LeaseStatus.Filter filter =
        new LeaseStatus.Filter(
            exchange.in(),
            names(exchange, "queue", NameSyntax.RESOURCE),
            Set.copyOf(names(exchange, "job", NameSyntax.JOB).stream().map(JobId::new).toList()),
            Map.of());
    LeaseStatus.Position after = Cursor.leasePosition(query);
    Consistency consistency = exchange.awaitConsistency();
    Services services = exchange.parts().services();
    return new ListResponse<LeaseStatus, LeaseStatus.Position>(
            out -> out.name("leases"),
            new LeaseWriter(services.jobs())::write,
            position -> Cursor.of(position.job(), position.due().toEpochMilli()))
        .respond(exchange, services.leases().leases(filter, after, limit, consistency));
  }

  private static Set<String> names(ApiRequest exchange, String parameter, NameSyntax syntax) {
    String name = exchange.query().one(parameter);
    if (name != null && !syntax.allows(name)) {
      throw QueryParameters.bad(parameter, "must match " + syntax.pattern());
    }
    return name == null ? Set.of() : exchange.qualified(name);
  }
}
