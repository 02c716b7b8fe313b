package io.scheduleddb.client;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/** Sends lease reports in batches, and keeps an invalid report from blocking the others. */
final class ReportSender {
  static final int MAX_REPORTS = 1000;

  private static final int MAX_BATCH_CHARACTERS = 64 << 10;
  private static final JsonObject UNSENT = JsonObject.of(Map.of("status", 503L));

  private final Requests requests;
  private final ConnectionStatus status;

  ReportSender(Requests requests, ConnectionStatus status) {
    this.requests = requests;
    this.status = status;
  }

  static int status(JsonObject result) {
    return Math.toIntExact(result.integer("status").orElse(503L));
  }

  static String problem(JsonObject result) {
    return result
        .object("problem")
        .flatMap(problem -> problem.string("detail"))
        .orElse("status " + status(result));
  }

  /** Returns whether a result is temporary, so that its report must be sent again. */
  static boolean isRetryable(JsonObject result) {
    return status(result) >= 500 || status(result) == 429;
  }

  /** Returns whether a later attempt would get the same rejection of a step or a wait. */
  static boolean isPermanent(int status) {
    return status == 400 || status == 403 || status == 409 || status == 413;
  }

  /** Returns the result of a batch of one report, and throws if that was rejected. */
  static JsonObject onlyResult(ApiResponse response) {
    JsonObject result = response.json().objects("results").get(0);
    if (status(result) != 200) {
      throw ApiException.ofElement(status(result), result.object("problem").orElse(result));
    }
    return result;
  }

  /** Returns whether a result means that the lease is no longer valid. */
  static boolean isLeaseLost(JsonObject result) {
    return status(result) == 404 || status(result) == 409;
  }

  /** Returns one result per report, in order. A report that was not answered has status 503. */
  List<JsonObject> send(List<LeaseReport> reports, Duration timeLimit) {
    List<JsonObject> results = new ArrayList<>(reports.size());
    try {
      while (results.size() < reports.size()) {
        results.addAll(sendBatch(batch(reports, results.size()), timeLimit));
      }
      status.succeeded();
    } catch (RuntimeException e) {
      status.failed(e);
      results.addAll(Collections.nCopies(reports.size() - results.size(), UNSENT));
    }
    return results;
  }

  private static List<LeaseReport> batch(List<LeaseReport> reports, int from) {
    int to = from;
    int size = 0;
    while (to < reports.size() && to - from < MAX_REPORTS && size < MAX_BATCH_CHARACTERS) {
      size += reports.get(to++).size();
    }
    return reports.subList(from, to);
  }

  private List<JsonObject> sendBatch(List<LeaseReport> batch, Duration timeLimit) {
    List<JsonObject> results = new ArrayList<>(request(batch, timeLimit));
    for (int i = 0; i < batch.size(); i++) {
      while (repair(batch.get(i), results.get(i))) {
        results.set(i, request(batch.subList(i, i + 1), timeLimit).get(0));
      }
    }
    return results;
  }

  /**
   * Reduces a rejected report to one that the server may accept, and returns whether it has
   * changed.
   */
  private static boolean repair(LeaseReport report, JsonObject result) {
    if (report.isSuspension()
        && isPermanent(status(result))
        && !result
            .object("problem")
            .flatMap(problem -> problem.string("type"))
            .orElse("")
            .startsWith("/problems/lease-")) {
      BackgroundLog.log(
          Level.WARNING, "A wait was rejected, so its execution fails: " + problem(result));
      report.failInstead(problem(result));
      return true;
    }
    if (status(result) != 400) {
      return false;
    }
    if (report.dropDetails() || report.flagLongResult()) {
      return true;
    }
    if (report.dropOptionalFields()) {
      BackgroundLog.log(
          Level.WARNING,
          "A lease report was rejected, and is resent without its result, progress and checkpoint: "
              + problem(result));
      return true;
    }
    return false;
  }

  private List<JsonObject> request(List<LeaseReport> batch, Duration timeLimit) {
    try {
      List<JsonObject> results =
          Requests.await(
              requests.send(
                  // The next poll doesn't wait for the response.
                  LeaseReport.request(batch)
                      .header("Scheduled-Db-Deferrable", "true")
                      .timeLimit(timeLimit),
                  response -> response.json().objects("results")));
      if (results.size() != batch.size()) {
        throw new IllegalStateException(
            "expected " + batch.size() + " lease results, but got " + results.size());
      }
      return results;
    } catch (ApiException e) {
      if (e.status() != 400 && e.status() != 413) {
        throw e;
      }
      if (batch.size() == 1) {
        return List.of(
            JsonObject.of(Map.of("status", 400L, "problem", Map.of("detail", e.detail()))));
      }
      List<JsonObject> halves = new ArrayList<>();
      halves.addAll(request(batch.subList(0, batch.size() / 2), timeLimit));
      halves.addAll(request(batch.subList(batch.size() / 2, batch.size()), timeLimit));
      return List.copyOf(halves);
    }
  }
}
