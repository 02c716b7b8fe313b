package io.scheduleddb.web;

import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.CallSender;
import io.scheduleddb.api.job.ErrorType;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/// Records the scheduler's calls and answers them immediately, by default with 200.
public final class ScriptedReceiver implements CallSender {
  private static final Instant NOW = InProcessScheduler.NOW;

  public final List<Delivery> calls = new CopyOnWriteArrayList<>();

  /// The calls that have got a 2xx response.
  public final Queue<Delivery> accepted = new ConcurrentLinkedQueue<>();

  private final Map<String, Attempt.Result> byJob = new ConcurrentHashMap<>();
  private final Map<String, Attempt.Result> byUrl = new ConcurrentHashMap<>();
  private volatile Attempt.Result result = result(200, null, null, null);

  /// Answers later calls with this status and body.
  public void respondWith(int status, @Nullable String body) {
    result =
        status < 300
            ? result(status, body, null, null)
            : result(status, body, ErrorType.HTTP_ERROR, "status " + status);
  }

  /// Answers the later calls of one job with this status and body.
  public void respondTo(String job, int status, @Nullable String body) {
    byJob.put(job, result(status, body, status < 300 ? null : ErrorType.HTTP_ERROR, null));
  }

  /// Answers the later calls to one URL with this status.
  public void respondAt(String url, int status) {
    byUrl.put(url, result(status, null, status < 300 ? null : ErrorType.HTTP_ERROR, null));
  }

  /// Makes later calls fail without a response.
  public void refuseConnections() {
    result = result(0, null, ErrorType.CONNECTION_ERROR, "refused");
  }

  private static Attempt.Result result(
      int status, @Nullable String body, @Nullable ErrorType type, @Nullable String message) {
    return new Attempt.Result(NOW, NOW, status, body, type, message, null);
  }

  @Override
  public Ongoing deliver(Delivery delivery, Caller caller) {
    if (caller.mayStart()) {
      calls.add(delivery);
      Attempt.Result response =
          byJob.getOrDefault(
              delivery.job().value(),
              byUrl.getOrDefault(String.valueOf(delivery.target().url()), result));
      if (response.errorType() == null) {
        accepted.add(delivery);
      }
      caller.ended(response);
    } else {
      caller.withheld();
    }
    return () -> {};
  }

  @Override
  public void drain(Duration gracePeriod) {}

  @Override
  public void close() {}
}
