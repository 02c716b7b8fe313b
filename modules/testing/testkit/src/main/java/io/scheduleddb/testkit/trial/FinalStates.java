package io.scheduleddb.testkit.trial;

import io.scheduleddb.testkit.checker.History.FinalJob;
import io.scheduleddb.testkit.checker.History.RecordedExecution;
import io.scheduleddb.testkit.cluster.ApiClient;
import io.scheduleddb.testkit.cluster.ApiClient.Response;
import io.scheduleddb.testkit.cluster.Json;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/// Reads the state and history of jobs from one node's replica.
final class FinalStates {
  private static final int THREADS = 8;

  private static final String LOCAL = "?consistency=local";

  private final ApiClient api;

  FinalStates(ApiClient api) {
    this.api = api;
  }

  /// Returns the state of each job in `ids`, omitting jobs that don't exist.
  Map<String, FinalJob> of(Collection<String> ids) throws InterruptedException, ExecutionException {
    Map<String, FinalJob> jobs = new ConcurrentHashMap<>();
    try (ExecutorService readers = Executors.newFixedThreadPool(THREADS)) {
      List<Future<?>> reads = new ArrayList<>();
      for (String id : ids) {
        reads.add(
            readers.submit(() -> {
              job(id).ifPresent(job -> jobs.put(id, job));
              return id;
            }));
      }
      for (Future<?> read : reads) {
        read.get();
      }
    }
    return jobs;
  }

  private Optional<FinalJob> job(String id) throws IOException, InterruptedException {
    Response response = api.get("/jobs/" + id + LOCAL);
    if (response.status() == 404) {
      return Optional.empty();
    }
    Map<String, @Nullable Object> job = accepted(response).json();
    String status = String.valueOf(Json.text(job, "status"));
    Instant createdAt = Instant.parse(String.valueOf(Json.text(job, "created_at")));
    StringBuilder responses = new StringBuilder(response.body());
    List<RecordedExecution> executions = executions(id, responses);
    return Optional.of(new FinalJob(status, createdAt, executions, responses.toString()));
  }

  private List<RecordedExecution> executions(String id, StringBuilder responses)
      throws IOException, InterruptedException {
    List<RecordedExecution> executions = new ArrayList<>();
    @Nullable String page = "/jobs/" + id + "/executions" + LOCAL;
    while (page != null) {
      Response response = accepted(api.get(page));
      responses.append(response.body());
      for (Map<String, @Nullable Object> execution : Json.objects(response.json(), "executions")) {
        Instant due = Instant.parse(String.valueOf(Json.text(execution, "scheduled_at")));
        executions.add(new RecordedExecution(due, Json.text(execution, "outcome")));
      }
      page = response.next();
    }
    return executions;
  }

  private static Response accepted(Response response) {
    if (!response.isOk()) {
      throw new IllegalStateException("answered " + response.status() + ": " + response.body());
    }
    return response;
  }
}
