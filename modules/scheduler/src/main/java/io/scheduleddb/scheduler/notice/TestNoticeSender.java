package io.scheduleddb.scheduler.notice;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.Courier;
import io.scheduleddb.api.delivery.Notice;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.NoticeDestination;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.service.NoticeService.TestEvent;
import io.scheduleddb.scheduler.coordination.WebhookIds;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// Sends test notifications directly, without a job. The dispatcher's limits don't apply to these
/// calls, so their concurrency is limited here. Thread-safe.
public final class TestNoticeSender {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final int MAX_CALLS_PER_NAMESPACE = 4;
  private static final int MAX_CALLS = 64;

  private final Courier courier;
  private final NoticeOrigin origin;
  private final InstantSource clock;
  private final AtomicLong sent = new AtomicLong();
  private final Map<NamespaceName, Integer> inFlight = new HashMap<>();

  public TestNoticeSender(Courier courier, NoticeOrigin origin, InstantSource clock) {
    this.courier = courier;
    this.origin = origin;
    this.clock = clock;
  }

  /// The destination of a test.
  ///
  /// @param owner the namespace whose secrets the destination refers to
  /// @param signingSecret the name of the secret that signs the call; null for the default
  public record Recipient(
      NoticeDestination destination, NamespaceName owner, @Nullable String signingSecret) {}

  /// Makes one call on behalf of `namespace` and waits for its result.
  ///
  /// @throws ProblemException if too many tests are in progress
  public Attempt.Result send(NamespaceName namespace, Recipient to, TestEvent event) {
    Instant now = clock.instant().truncatedTo(ChronoUnit.MILLIS);
    // No log entry has the index 0, so the name differs from that of every real notification.
    String name = Notice.jobName(0, sent.incrementAndGet(), now);
    JobId id = new JobId(to.owner.qualify(name));
    NoticeMessage message = new NoticeMessageFactory(origin).test(name, namespace, event, now);
    Target.Http target =
        new NoticeRequests(origin, TIMEOUT).of(message, to.destination, to.signingSecret);
    CompletableFuture<Attempt.Result> result = new CompletableFuture<>();
    acquire(namespace);
    try {
      var _ =
          courier.deliver(
              new Courier.Delivery(id, false, target, now, 1, WebhookIds.of(id, now), 0, null),
              result::complete);
      return result.join();
    } finally {
      release(namespace);
    }
  }

  private synchronized void acquire(NamespaceName namespace) {
    int all = inFlight.values().stream().mapToInt(Integer::intValue).sum();
    if (all >= MAX_CALLS || inFlight.getOrDefault(namespace, 0) >= MAX_CALLS_PER_NAMESPACE) {
      throw new ProblemException(
          Problem.limited(
              "too many test notifications are in progress: a node allows %d per namespace and %d in total"
                  .formatted(MAX_CALLS_PER_NAMESPACE, MAX_CALLS),
              TIMEOUT));
    }
    inFlight.merge(namespace, 1, Integer::sum);
  }

  private synchronized void release(NamespaceName namespace) {
    inFlight.computeIfPresent(namespace, (_, calls) -> calls == 1 ? null : calls - 1);
  }
}
