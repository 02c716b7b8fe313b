package io.scheduleddb.web.endpoint.common;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.job.JobFilter;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.service.QueueService;
import io.scheduleddb.api.service.Services;
import io.scheduleddb.web.http.ApiRequest;
import io.scheduleddb.web.json.NearNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Recognizes requests for a queue that nothing else refers to. Every valid name is a queue, so a
/// typo would otherwise look like success.
public final class UnknownNames {
  /// Bounds the work for a new queue, which some applications create for each customer.
  private static final int MAX_COMPARED_QUEUES = 200;

  private UnknownNames() {}

  /// Returns the warning for an unknown queue, or null if it has jobs or settings.
  ///
  /// @param name the qualified name
  public static @Nullable String ofQueue(ApiRequest exchange, String name) {
    if (!exists(exchange, name)) {
      return absence(name, nearest(exchange, name));
    }
    // An earlier pause or resume with the same typo has stored default settings.
    Queue queue = services(exchange).queues().settings(name);
    if (!queue.paused(false, null).equals(Queue.unlimited(name)) || hasJobs(exchange, name)) {
      return null;
    }
    String near = nearest(exchange, name);
    return near == null && !queue.paused() ? null : absence(name, near);
  }

  /// Returns whether any job, in any status, is in the queue with this qualified name.
  public static boolean hasJobs(ApiRequest exchange, String name) {
    JobFilter filter = JobFilter.ALL.in(Map.of(), Set.of(name));
    return services(exchange).overview().count(filter, 1, exchange.query().consistency()).count()
        > 0;
  }

  /// Returns the services without the restrictions of the caller's key.
  private static Services services(ApiRequest exchange) {
    return Objects.requireNonNull(exchange.node()).services();
  }

  /// Returns a warning if a queue is unknown and another has nearly the same name.
  public static List<String> ofMisspelledQueue(ApiRequest exchange, String name) {
    QueueService queues = exchange.parts().services().queues();
    // A key that is bound to jobs may not be allowed to read their queues.
    if (exchange.rights().binding().isBound() || queues.hasExisted(name)) {
      return List.of();
    }
    String local = NamespaceName.local(name);
    return queues.names(NamespaceName.of(name), MAX_COMPARED_QUEUES).stream()
        .map(NamespaceName::local)
        .filter(other -> NearNames.isMisspelling(local, other))
        .limit(1)
        .map(near -> "queue %s is new; did you mean %s?".formatted(local, near))
        .toList();
  }

  /// Returns a warning if a bulk action filters by an unknown queue. Call it before deleting jobs.
  public static List<String> ofFilter(ApiRequest exchange) {
    List<String> warnings = new ArrayList<>();
    if (exchange.query().one("cursor") != null || exchange.rights().binding().isBound()) {
      return warnings;
    }
    for (String queue : FilterParameters.queues(exchange)) {
      String absence = ofQueue(exchange, queue);
      if (absence != null) {
        warnings.add("nothing matches, because " + absence);
      }
    }
    return warnings;
  }

  private static String absence(String name, @Nullable String near) {
    return "queue %s is unknown: it has no jobs or settings%s"
        .formatted(NamespaceName.local(name), near == null ? "" : "; did you mean " + near + "?");
  }

  private static boolean exists(ApiRequest exchange, String name) {
    QueueService queues = exchange.parts().services().queues();
    if (queues.exists(name)) {
      return true;
    }
    // Its first job may not have reached this node yet.
    exchange.catchUp(exchange.query().consistency());
    return queues.exists(name);
  }

  private static @Nullable String nearest(ApiRequest exchange, String name) {
    return NearNames.nearest(
        NamespaceName.local(name),
        exchange.parts().services().queues().settings(NamespaceName.of(name)).stream()
            .map(queue -> NamespaceName.local(queue.name()))
            .toList());
  }
}
