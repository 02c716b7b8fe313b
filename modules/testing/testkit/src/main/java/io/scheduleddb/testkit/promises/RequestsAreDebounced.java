package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.delivery.CallSender;
import io.scheduleddb.api.job.Job;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Every request to a debounced job is followed by a call, within the request's `max_delay`. While
/// no node fails, a call also waits for the last request's `delay`, and no call is redundant.
public final class RequestsAreDebounced extends Promise {
  /// Covers the difference between two nodes' clocks, and due times that are moved to be unique.
  private static final Duration TOLERANCE = Duration.ofSeconds(3);

  /// An acknowledged request.
  ///
  /// @param payload unique to this request
  /// @param at the time on the node that received it
  public record Request(String payload, Instant at, Duration delay, @Nullable Duration maxDelay) {}

  private final List<CallSender.Delivery> calls = new ArrayList<>();

  /// The earliest execution that tried to send each payload, whether or not it could connect.
  private final Map<String, Instant> attempted = new HashMap<>();

  /// Records an attempt. It was on time even if it failed, and a request supersedes its retry.
  public void attempted(String payload, Instant due) {
    attempted.merge(payload, due, BinaryOperator.minBy(Instant::compareTo));
  }

  /// Records a call that reaches its receiver.
  public void arrived(CallSender.Delivery call) {
    calls.add(call);
    attempted(Objects.requireNonNull(call.target().payload()), call.due());
  }

  /// Checks the guarantees that hold under any faults.
  ///
  /// @param requests in log order
  public void checkDelivered(List<Request> requests) {
    for (int i = 0; i < requests.size(); i++) {
      Request request = requests.get(i);
      List<String> current = requests.stream().skip(i).map(Request::payload).toList();
      Instant first =
          current.stream()
              .flatMap(payload -> Stream.ofNullable(attempted.get(payload)))
              .min(Comparator.naturalOrder())
              .orElse(null);
      check(
          calls.stream().anyMatch(call -> current.contains(call.target().payload())),
          "no call followed a request",
          request);
      Duration max = request.maxDelay();
      check(
          first == null || max == null || first.isBefore(request.at().plus(max).plus(TOLERANCE)),
          "a request was postponed beyond max_delay",
          request,
          first);
    }
  }

  /// Checks that no retry of an earlier request has overwritten the newest one.
  ///
  /// @param requests in log order, each at its first position
  /// @param job the stored job
  public void checkRetriesIgnored(List<Request> requests, @Nullable Job job) {
    String newest = requests.isEmpty() ? null : requests.getLast().payload();
    String stored = job == null ? null : job.spec().target().payload();
    check(Objects.equals(newest, stored), "a retried request was applied again", newest, stored);
  }

  /// Checks the guarantees that hold only if no node has failed and all clocks agree.
  public void checkCoalesced(List<Request> requests) {
    Map<String, Instant> executions = new HashMap<>();
    for (CallSender.Delivery call : calls) {
      Instant other = executions.putIfAbsent(call.target().payload(), call.due());
      check(other == null, "two executions delivered the same request", other, call.due());
      boolean limited = requests.stream().anyMatch(each -> isLimit(each, call.due()));
      for (Request request : requests) {
        boolean delivered = request.payload().equals(call.target().payload());
        boolean early =
            request.at().isBefore(call.due())
                && call.due().isBefore(request.at().plus(request.delay()));
        check(!delivered || !early || limited, "a request didn't postpone its call", request);
      }
    }
  }

  private static boolean isLimit(Request request, Instant due) {
    return request.maxDelay() != null && request.at().plus(request.maxDelay()).equals(due);
  }
}
