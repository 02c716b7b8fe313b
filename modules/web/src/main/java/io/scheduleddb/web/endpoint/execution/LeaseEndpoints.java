package io.scheduleddb.web.endpoint.execution;

import io.scheduleddb.api.JsonBuffer;
import io.scheduleddb.api.NameSyntax;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.lease.LeaseRequest;
import io.scheduleddb.api.lease.LeaseStatus;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.service.LeaseService;
import io.scheduleddb.api.service.Services;
import io.scheduleddb.web.binding.BoundServices;
import io.scheduleddb.web.connection.ClientConnection;
import io.scheduleddb.web.endpoint.common.ListResponse;
import io.scheduleddb.web.http.ApiRequest;
import io.scheduleddb.web.http.ApiResponse;
import io.scheduleddb.web.http.Cursor;
import io.scheduleddb.web.http.QueryParameters;
import io.scheduleddb.web.http.RequestMemory;
import io.scheduleddb.web.lease.RecentWorkers;
import io.scheduleddb.web.lease.WaitingWorkers;
import io.scheduleddb.web.resource.LeaseWriter;
import io.scheduleddb.web.resource.PollForm;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The endpoints that open and list leases.
public record LeaseEndpoints(WaitingWorkers waiting, RecentWorkers recent) {
  public static final Set<String> QUERY =
      Set.of("queue", "job", "cursor", "limit", QueryParameters.CONSISTENCY);

  /// The memory for a lease with the largest payload and results of predecessors.
  private static final long LEASE_BYTES = 1_280 << 10;

  /// `POST /queues/{name}/leases`.
  public ApiResponse poll(ApiRequest exchange) {
    String queue = exchange.name("queue");
    PollForm form = PollForm.read(exchange.content().requiredText());
    List<GrantedLease> leases = poll(exchange, form.request(queue), form.maxWait());
    LeaseWriter writer = new LeaseWriter(exchange.parts().scheduling());
    JsonBuffer out = new JsonBuffer().open('{').name("leases").open('[');
    leases.forEach(lease -> writer.write(lease, out));
    return ApiResponse.ok(out.close(']').close('}'));
  }

  private List<GrantedLease> poll(ApiRequest exchange, LeaseRequest request, Duration wait) {
    long deadline = System.nanoTime() + wait.toNanos();
    long bytes = LeaseRequest.heapBytes(request.handlers());
    // A key that may not poll this queue must not end or displace the polls of others.
    BoundServices.requireWholeQueue(exchange.rights(), exchange.rawId());
    recent.seen(request, exchange.parts().clock().instant());
    try (WaitingWorkers.Poll poll = waiting.add(request)) {
      List<GrantedLease> leases = lease(exchange, request);
      while (leases.isEmpty()
          && exchange.await(poll.idle(), Duration.ofNanos(deadline - System.nanoTime()), bytes)
          && poll.resume()) {
        leases = lease(exchange, request);
      }
      poll.leased(leases.size());
      return leases;
    }
  }

  private static List<GrantedLease> lease(ApiRequest exchange, LeaseRequest request) {
    LeaseService service = exchange.parts().services().leases();
    // Finding nothing takes a round trip to the leader, during which no memory may be reserved.
    if (!service.hasWork(request)) {
      return List.of();
    }
    exchange
        .memory()
        .reserve(
            request.isResumable()
                ? RequestMemory.READING
                : Math.min(request.max() * LEASE_BYTES, RequestMemory.READING));
    List<GrantedLease> leases =
        ClientConnection.isDisconnected() ? List.of() : service.lease(request);
    // With a request ID, the worker may be getting the same leases from another node.
    if (leases.isEmpty() || !ClientConnection.isDisconnected() || request.requestId() != null) {
      return leases;
    }
    LeaseReport.Release release = new LeaseReport.Release(Duration.ZERO, null);
    service.report(leases.stream().map(each -> new LeaseReport(each.token(), release)).toList());
    return List.of();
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
