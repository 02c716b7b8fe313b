package io.scheduleddb.web.http;

import io.helidon.http.Status;
import io.helidon.metrics.api.Counter;
import io.helidon.metrics.api.Tag;
import io.helidon.metrics.api.Timer;
import io.scheduleddb.api.Problem;
import io.scheduleddb.web.observe.MeterFactory;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/// Records request durations by route and status class, and counts created jobs and rejected
/// requests.
///
/// Timers are cached by endpoint and status class, so a request doesn't allocate a list of tags.
public final class HttpMeters {
  private static final double[] BUCKETS = {1, 5, 25, 100, 500, 2500, 10_000};

  private final MeterFactory meterFactory;
  private final Map<Problem.Kind, Counter> refusals;
  private final Counter created;
  private final ConcurrentHashMap<String, AtomicReferenceArray<@Nullable Timer>> timers =
      new ConcurrentHashMap<>();

  public HttpMeters(MeterFactory meterFactory) {
    this.meterFactory = meterFactory;
    refusals =
        meterFactory.counters(
            "scheduled_db_refusals",
            "Requests rejected by this node, by problem type",
            "reason",
            Problem.Kind.class,
            Problem.Kind::slug);
    created = meterFactory.counter("scheduled_db_jobs_created", "Jobs created through this node");
  }

  /// Counts a request's result.
  public void decided(ApiResponse response) {
    if (response.refusal() != null) {
      Objects.requireNonNull(refusals.get(response.refusal())).increment();
    }
    created.increment(response.created());
  }

  /// @param endpoint null if no endpoint matched
  void responded(@Nullable Endpoint endpoint, Status status, long nanos) {
    timer(endpoint, status.code() / 100).record(nanos, TimeUnit.NANOSECONDS);
  }

  private Timer timer(@Nullable Endpoint endpoint, int statusClass) {
    String route = endpoint == null ? "" : endpoint.route();
    AtomicReferenceArray<@Nullable Timer> classes = timers.get(route);
    if (classes == null) {
      classes = timers.computeIfAbsent(route, r -> new AtomicReferenceArray<>(6));
    }
    Timer timer = classes.get(statusClass);
    if (timer == null) {
      timer = make(endpoint, statusClass);
      classes.set(statusClass, timer);
    }
    return timer;
  }

  private Timer make(@Nullable Endpoint endpoint, int statusClass) {
    return meterFactory.timer(
        "scheduled_db_http_request_duration_seconds",
        "Request duration, by route and status class",
        List.of(
            Tag.create("method", endpoint == null ? "other" : endpoint.method()),
            Tag.create("route", endpoint == null ? "none" : endpoint.template()),
            Tag.create("status", statusClass + "xx")),
        BUCKETS);
  }
}
