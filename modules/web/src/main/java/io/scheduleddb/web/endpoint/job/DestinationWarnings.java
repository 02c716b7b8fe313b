package io.scheduleddb.web.endpoint.job;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.lease.WorkerStatus;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.web.http.ApiRequest;
import io.scheduleddb.web.job.BulkForm;
import io.scheduleddb.web.lease.WorkerDirectory;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Warns if reassigned jobs escape a pause, lose a setting of their queue, or may find no worker.
final class DestinationWarnings {
  private final ApiRequest request;
  private final Map<JobId, Move> moves = new LinkedHashMap<>();
  private final Map<String, Queue> queues = new HashMap<>();
  private final Map<String, List<WorkerStatus>> holders = new HashMap<>();

  /// @param queue a qualified name
  private record Place(String queue, @Nullable String handler) {}

  private record Move(
      Place from,
      Place to,
      boolean mayKeepHandler,
      boolean hasLimitedKey,
      List<String> lostSettings) {}

  /// Notes where the jobs are, before they are changed. Other actions have no such warnings.
  DestinationWarnings(ApiRequest request, BulkForm form, List<JobId> ids) {
    this.request = request;
    if (form.action() == BulkForm.Action.REASSIGN) {
      for (JobId id : ids) {
        Move move = move(id, form);
        if (move != null && !move.from.equals(move.to)) {
          moves.put(id, move);
        }
      }
    }
  }

  private @Nullable Move move(JobId id, BulkForm form) {
    try {
      Job job = request.parts().scheduling().job(id, Consistency.LOCAL);
      Place from = new Place(job.spec().placement().name(), JobSchema.HANDLER.of(job.spec()));
      Place to =
          new Place(
              form.queue() == null ? from.queue : request.namespace().qualify(form.queue()),
              form.handler() == null ? from.handler : form.handler());
      String key = job.spec().placement().key();
      return new Move(
          from,
          to,
          !Objects.equals(from.handler, to.handler)
              && request.parts().services().steps().mayStoreFirstStep(job),
          key != null && settings(from).concurrencyOf(key) > 0,
          InheritedSettings.lost(job.spec(), settings(from), settings(to)));
    } catch (ProblemException e) {
      return null; // The change reports the problem.
    }
  }

  /// Returns the warnings about the jobs that weren't refused.
  List<String> except(Set<JobId> refused, WorkerDirectory workers) {
    List<Move> made =
        moves.entrySet().stream()
            .filter(each -> !refused.contains(each.getKey()))
            .map(Map.Entry::getValue)
            .distinct()
            .toList();
    if (made.isEmpty()) {
      return List.of();
    }
    return Stream.of(
            ofSettings(made),
            made.stream().flatMap(this::ofHolds),
            ofWorkers(made, workers),
            made.stream().filter(Move::mayKeepHandler).map(DestinationWarnings::ofRunning))
        .flatMap(texts -> texts)
        .distinct()
        .toList();
  }

  /// A key that covers a job may learn which settings apply to it, even if it can't read the queue.
  private Queue settings(Place place) {
    return queues.computeIfAbsent(
        place.queue, Objects.requireNonNull(request.node()).services().queues()::settings);
  }

  /// All jobs that change their queue have the same new one.
  private static Stream<String> ofSettings(List<Move> made) {
    List<Move> losing = made.stream().filter(move -> !move.lostSettings.isEmpty()).toList();
    if (losing.isEmpty()) {
      return Stream.empty();
    }
    return Stream.of(
        InheritedSettings.warning(
            losing.stream().flatMap(move -> move.lostSettings.stream()),
            losing.stream().map(move -> move.from.queue),
            losing.getFirst().to.queue));
  }

  private Stream<String> ofHolds(Move move) {
    Queue from = settings(move.from);
    List<String> lost = new ArrayList<>();
    if (from.paused() && !settings(move.to).paused()) {
      lost.add("pause");
    }
    // Each queue has its own keys, so a moved job can run alongside the holder of its key.
    if (move.hasLimitedKey && !move.from.queue.equals(move.to.queue)) {
      lost.add("concurrency keys");
    }
    return lost.isEmpty()
        ? Stream.empty()
        : Stream.of(
            "jobs that move to queue %s are no longer held by the %s of queue %s"
                .formatted(
                    NamespaceName.local(move.to.queue),
                    String.join(" and the ", lost),
                    NamespaceName.local(move.from.queue)));
  }

  private Stream<String> ofWorkers(List<Move> made, WorkerDirectory workers) {
    List<Place> places =
        made.stream()
            .map(Move::to)
            .filter(to -> to.handler != null && request.rights().mayRead())
            .filter(
                to -> request.rights().binding().covers(NamespaceName.local(to.queue), Map.of()))
            .toList();
    WorkerDirectory.Pollers pollers =
        workers.pollers(
            places.stream().map(Place::queue).collect(Collectors.toSet()), request.parts(), true);
    return places.stream()
        .filter(to ->
            pollers.isComplete()
                && isUnserved(to, pollers.byQueue().getOrDefault(to.queue, List.of())))
        .map(to ->
            "no worker of queue %s offers the handler %s; check the name, or start such a worker"
                .formatted(NamespaceName.local(to.queue), to.handler));
  }

  /// A queue without workers does not indicate a typo, and a worker that is too busy to poll may
  /// offer any handler.
  private boolean isUnserved(Place place, List<WorkerStatus> pollers) {
    Set<String> names = pollers.stream().map(WorkerStatus::name).collect(Collectors.toSet());
    return !pollers.isEmpty()
        && pollers.stream().noneMatch(worker -> worker.handlers().contains(place.handler))
        && holders
            .computeIfAbsent(
                place.queue, queue -> request.parts().services().leases().leasesOf(queue).holders())
            .stream()
            .allMatch(holder ->
                names.contains(holder.name()) && !holder.handlers().contains(place.handler));
  }

  private static String ofRunning(Move move) {
    return "running executions keep the handler %s if they store a step or suspend; if it is resumable, keep a worker for it in queue %s until they end"
        .formatted(move.from.handler, NamespaceName.local(move.to.queue));
  }
}
