package io.scheduleddb.web.endpoint;

import io.scheduleddb.api.JsonBuffer;
import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.lease.QueueLeases;
import io.scheduleddb.api.lease.WorkerStatus;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.service.JobService.Page;
import io.scheduleddb.api.service.QueueService;
import io.scheduleddb.api.service.Services;
import io.scheduleddb.web.endpoint.common.NamespacePages;
import io.scheduleddb.web.http.ApiRequest;
import io.scheduleddb.web.http.ApiResponse;
import io.scheduleddb.web.lease.RecentWorkers;
import io.scheduleddb.web.lease.WorkerDirectory;
import io.scheduleddb.web.resource.LeaseWriter;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// `GET /executions/workers`, which lists the workers of all queues, including queues that no job
/// has named.
public final class WorkerEndpoints {
  private static final int MAX_QUEUES = 1_000;
  private static final int MAX_WORKERS = 1_000;

  private record Name(String namespace, String worker) {}

  private final Map<Name, WorkerStatus> workers =
      new TreeMap<>(Comparator.comparing(Name::namespace).thenComparing(Name::worker));
  private final Map<Name, Set<String>> queues = new HashMap<>();
  private boolean isComplete = true;

  private WorkerEndpoints() {}

  public static ApiResponse list(ApiRequest request, WorkerDirectory directory) {
    WorkerEndpoints list = new WorkerEndpoints();
    Set<String> names = list.addHolders(request);
    if (!request.rights().binding().isBound()) {
      names.add(RecentWorkers.everyQueue(request.in()));
    }
    boolean askMembers = request.query().consistency() != Consistency.LOCAL;
    WorkerDirectory.Pollers pollers = directory.pollers(names, request.parts(), askMembers);
    list.isComplete &= pollers.isComplete();
    pollers.byQueue().forEach(list::add);
    return ApiResponse.ok(list.json());
  }

  /// Adds the workers that hold leases, and returns the known queues that the caller may read.
  private Set<String> addHolders(ApiRequest request) {
    Services services = request.parts().services();
    Consistency consistency = request.awaitConsistency();
    Page<QueueService.Details> page =
        NamespacePages.of(
            request.in(),
            "",
            MAX_QUEUES,
            (after, limit) -> services.queues().queues(after, limit, consistency),
            details -> details.queue().name());
    isComplete &= !page.more();
    Set<String> names = new HashSet<>();
    for (QueueService.Details details : page.items()) {
      String queue = details.queue().name();
      QueueLeases leases = services.leases().leasesOf(queue);
      isComplete &= leases.leased() <= QueueLeases.MAX_EXAMINED;
      add(queue, leases.holders());
      names.add(queue);
    }
    return names;
  }

  private void add(String queue, List<WorkerStatus> seen) {
    isComplete &=
        seen.stream().map(WorkerStatus::name).distinct().count() < WorkerStatus.MAX_PER_QUEUE;
    for (WorkerStatus worker : seen) {
      Name name = new Name(NamespaceName.of(queue).value(), worker.name());
      if (workers.size() < MAX_WORKERS || workers.containsKey(name)) {
        workers.merge(name, worker, WorkerStatus::plus);
        queues.computeIfAbsent(name, _ -> new TreeSet<>()).add(NamespaceName.local(queue));
      } else {
        isComplete = false;
      }
    }
  }

  private JsonBuffer json() {
    JsonBuffer out = new JsonBuffer().open('{').name("workers").open('[');
    workers.forEach((name, worker) -> {
      LeaseWriter.open(worker, out).name("queues").open('[');
      queues.getOrDefault(name, Set.of()).forEach(out::text);
      out.close(']')
          .maybeText(
              "namespace",
              name.namespace.equals(NamespaceName.DEFAULT.value()) ? null : name.namespace);
      out.close('}');
    });
    return out.close(']').name("complete").bool(isComplete).close('}');
  }
}
