package io.scheduleddb.delivery;

import io.scheduleddb.api.TraceContext;
import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.CallSender;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.job.Target.Header;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Creates deliveries for tests and waits for their results.
final class Calls {
  static final Instant DUE = Instant.parse("2026-03-04T05:06:07.089Z");
  static final Duration LONG = Duration.ofSeconds(10);

  private Calls() {}

  static CallSenderOptions options() {
    return CallSenderOptions.defaults("1.2.3", InstantSource.system());
  }

  /// Returns options that resolve hosts with `names`.
  static CallSenderOptions finding(CallSenderOptions.Names names) {
    CallSenderOptions options = options();
    return options.over(new CallSenderOptions.Network(names, 2, options.network().tls()));
  }

  static Target.Http post(String url, @Nullable String payload, Duration timeout) {
    return new Target.Http(url, "POST", List.of(), payload, Target.Body.ENVELOPE, timeout);
  }

  static Target.Http with(String url, String method, @Nullable String payload, Header... headers) {
    return new Target.Http(url, method, List.of(headers), payload, Target.Body.ENVELOPE, LONG);
  }

  static CallSender.Delivery delivery(Target.Http target) {
    return delivery(target, null);
  }

  static CallSender.Delivery delivery(Target.Http target, @Nullable TraceContext trace) {
    return new CallSender.Delivery(new JobId("job-1"), false, target, DUE, 2, "msg_1", 77, trace);
  }

  static CompletableFuture<Attempt.Result> start(CallSender callSender, Target.Http target) {
    CompletableFuture<Attempt.Result> result = new CompletableFuture<>();
    callSender.deliver(delivery(target), result::complete);
    return result;
  }

  static Attempt.Result call(CallSender callSender, Target.Http target) throws Exception {
    return start(callSender, target).get(20, TimeUnit.SECONDS);
  }
}
