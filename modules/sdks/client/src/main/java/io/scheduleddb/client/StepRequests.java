package io.scheduleddb.client;

import io.scheduleddb.client.json.JsonWriter;
import io.scheduleddb.client.replay.StepId;
import io.scheduleddb.client.text.ErrorText;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Sends the requests of steps and children from the handler's thread, and repeats them during an
 * outage. A rejection becomes a permanent {@link JobFailedException}.
 */
final class StepRequests {
  private static final int MAX_CHUNK_JOBS = 500;
  private static final int MAX_CHUNK_BYTES = 512 << 10;
  private static final int CHUNK_DIVISOR = 4;
  private static final long RETRY_PAUSE_MS = 500;

  /** The number of consecutive 507s for a single child after which the cluster counts as full. */
  private static final int MAX_REFUSALS = 10;

  private final Requests requests;
  private final Requests namespaced;
  private final LeaseState state;
  private volatile String lastObstacle = "";

  StepRequests(StepOrigin origin, LeaseState state) {
    this.requests = origin.clusterWide();
    this.namespaced = origin.namespaced();
    this.state = state;
  }

  /**
   * Sends a report about finished work. An interrupt doesn't prevent that, because the work would
   * run again.
   */
  JsonObject store(String subject, LeaseReport report) throws InterruptedException {
    while (true) {
      try {
        JsonObject result =
            requests.send(LeaseReport.request(List.of(report)), ReportSender::onlyResult).join();
        state.obey(result);
        return result;
      } catch (CompletionException e) {
        requireTemporary(subject, e.getCause() instanceof RuntimeException cause ? cause : e);
      }
      if (state.stopReason() == StopReason.LEASE_LOST || state.overdueSeconds() >= 0) {
        throw new InterruptedException("the handler was stopped before " + subject + " was stored");
      }
      new CompletableFuture<>()
          .completeOnTimeout(true, RETRY_PAUSE_MS, TimeUnit.MILLISECONDS)
          .join();
    }
  }

  /**
   * Adds children in chunks, which shrink if they exceed a quota or the size of a request. Returns
   * false if the namespace or the cluster is full, which waiting alone doesn't change.
   */
  boolean addChildren(StepId group, List<Map<String, @Nullable Object>> jobs)
      throws InterruptedException {
    int limit = MAX_CHUNK_JOBS;
    int refusals = 0;
    for (int from = 0; from < jobs.size(); ) {
      requireRunning();
      List<?> chunk = chunk(jobs.subList(from, Math.min(jobs.size(), from + limit)));
      try {
        ApiRequest request =
            ApiRequest.post("/leases", state.token(), "children")
                .field("name", group.name())
                .field("jobs", chunk)
                .repeatable();
        send(group.use() == 1 ? request : request.field("use", group.use()));
        from += chunk.size();
        refusals = 0;
        limit = Math.min(MAX_CHUNK_JOBS, limit + 1);
      } catch (ApiException | NoAnswerException e) {
        limit = Math.max(1, chunk.size() / CHUNK_DIVISOR);
        if (!(e instanceof ApiException rejected && rejected.status() == 413 && chunk.size() > 1)) {
          pauseAfter(
              "the group %s (from the key \"%s\" on)".formatted(group, jobs.get(from).get("key")),
              e);
        }
        if (chunk.size() == 1
            && e instanceof ApiException refusal
            && (refusal.code() == ProblemCode.MAX_JOBS_REACHED
                || refusal.code() == ProblemCode.MAX_BYTES_REACHED
                || (refusal.status() == 507 && ++refusals == MAX_REFUSALS))) {
          return false;
        }
      }
    }
    return true;
  }

  private static List<?> chunk(List<?> jobs) {
    int bytes = 0;
    for (int i = 0; i < jobs.size(); i++) {
      bytes += ErrorText.bytes(JsonWriter.write(jobs.get(i)));
      if (i > 0 && bytes > MAX_CHUNK_BYTES) {
        return jobs.subList(0, i);
      }
    }
    return jobs;
  }

  Page<ChildGroup.Child> children(StepId group, @Nullable String cursor) {
    try {
      while (true) {
        ApiRequest request =
            ApiRequest.get("/leases", state.token(), "children")
                .parameter("name", group.name())
                .parameter("limit", MAX_CHUNK_JOBS);
        if (group.use() > 1) {
          request.parameter("use", group.use());
        }
        try {
          return Requests.await(
              requests.page(
                  request,
                  cursor,
                  "children",
                  json -> new ChildGroup.Child(json, requests.codec())));
        } catch (ApiException | NoAnswerException e) {
          pauseAfter("reading the group " + group, e);
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw NoAnswerException.interrupted(e);
    }
  }

  private void send(ApiRequest request) {
    Requests.await(namespaced.send(request, ApiResponse::status));
  }

  private void pauseAfter(String subject, RuntimeException failure) throws InterruptedException {
    requireRunning();
    requireTemporary(subject, failure);
    Thread.sleep(RETRY_PAUSE_MS);
  }

  private void requireTemporary(String subject, RuntimeException failure)
      throws InterruptedException {
    if (failure instanceof NoAnswerException) {
      return;
    }
    if (!(failure instanceof ApiException e)) {
      throw failure;
    }
    if (e.type().startsWith("/problems/lease-")) {
      state.lose(state.token());
      requireRunning();
    } else if (ReportSender.isPermanent(e.status())) {
      throw JobFailedException.permanent(subject + " was rejected: " + e.getMessage());
    } else if (e.status() < 500 && e.status() != 429) {
      throw e;
    } else if (!withoutNumbers(e.detail()).equals(lastObstacle)) {
      lastObstacle = withoutNumbers(e.detail());
      String message = "Retrying " + subject + ": " + e.detail();
      state.log(message);
      BackgroundLog.log(Level.WARNING, message);
    }
  }

  /** A quota's message includes the current usage, which each log line increases. */
  private static String withoutNumbers(String message) {
    return message.replaceAll("\\d+", "");
  }

  void requireRunning() throws InterruptedException {
    StopReason reason = state.stopReason();
    if (reason != null) {
      throw new InterruptedException("the handler was stopped: " + EnumNames.of(reason));
    }
  }
}
