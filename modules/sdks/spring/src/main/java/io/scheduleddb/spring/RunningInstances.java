package io.scheduleddb.spring;

import io.scheduleddb.client.ApiException;
import io.scheduleddb.client.ApiRequest;
import io.scheduleddb.client.Job;
import io.scheduleddb.client.JsonObject;
import io.scheduleddb.client.ScheduledDbClient;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

/**
 * The running instances of the application, according to the workers of its queue.
 *
 * <p>A worker's name ends with the {@linkplain Declaration#version version} of its declarations, so
 * instances find each other without writing anything. The cluster lists a worker for a minute after
 * its last poll. To be discounted sooner, an instance that stops polls once for a marker.
 */
record RunningInstances(List<JsonObject> workers) {
  private static final Log LOG = LogFactory.getLog(RunningInstances.class);

  /** The marker. It sorts first, so it survives the truncation of a long list of handlers. */
  private static final String STOPPED = "--stopped";

  private static final Duration STOP_TIME_LIMIT = Duration.ofSeconds(1);
  private static final int MAX_HOST_LENGTH = 80;

  /** Returns a name that differs for each start, even in one process. */
  static String newWorkerName(String version) {
    String host = Objects.requireNonNullElse(System.getenv("HOSTNAME"), "java");
    return String.join(
        "-",
        host.substring(0, Math.min(host.length(), MAX_HOST_LENGTH)),
        Long.toString(ProcessHandle.current().pid()),
        UUID.randomUUID().toString().substring(0, 6) + "@" + version);
  }

  /** Returns the instances, or empty if the API key may not read the queue. */
  static Optional<RunningInstances> read(ScheduledDbClient client, ApplicationQueue queue) {
    try {
      return Optional.of(
          new RunningInstances(
              client.queues().get(queue.name()).json().objects("workers").stream()
                  .filter(worker -> !worker.strings("handlers").contains(STOPPED))
                  .toList()));
    } catch (ApiException e) {
      if (e.status() != 403 && !e.isNotFound()) {
        throw e;
      }
      return Optional.empty();
    }
  }

  /** Notifies the other instances that a worker has stopped. */
  static void announceStop(ScheduledDbClient client, ApplicationQueue queue, String worker) {
    try {
      client.send(
          ApiRequest.post("/queues", queue.name(), "leases")
              .field("worker", worker)
              .field("handlers", List.of(STOPPED))
              .field("wait", "0s")
              .timeLimit(STOP_TIME_LIMIT));
    } catch (RuntimeException e) {
      LOG.debug("Other instances will notice in a minute that this one has stopped", e);
    }
  }

  boolean hasVersion(String version) {
    return workers.stream().anyMatch(worker -> name(worker).endsWith("@" + version));
  }

  /** Returns whether the version that stored a job is running. Release 1.1 records no version. */
  boolean hasAuthorOf(Job job) {
    String version = job.labels().get(Declaration.VERSION);
    return version != null
        ? hasVersion(version)
        : workers.stream().anyMatch(worker -> runs(worker, job) && !name(worker).contains("@"));
  }

  boolean canRun(Job job) {
    return workers.stream().anyMatch(worker -> runs(worker, job));
  }

  private static boolean runs(JsonObject worker, Job job) {
    return worker.strings("handlers").contains(job.handler().orElse(""));
  }

  private static String name(JsonObject worker) {
    return worker.string("worker").orElse("");
  }
}
