package io.scheduleddb.web.endpoint.job;

import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.service.DeliveryService;
import io.scheduleddb.web.http.ApiRequest;
import java.time.Instant;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/// Counts the jobs of one request whose cancellation came too late for an attempt.
///
/// After a failover, the log must assume that the deposed leader starts every call that is due
/// soon. Once that leader can start no more, those that still aren't due were never made.
final class InFlightAttempts {
  /// The memory that a request needs for each job until it has written its response.
  private static final int BYTES_PER_JOB = 512;

  private final ApiRequest request;
  private final DeliveryService deliveries;

  /// For each job, the earliest time at which an attempt can have started.
  private final Queue<Instant> starts = new ConcurrentLinkedQueue<>();

  InFlightAttempts(ApiRequest request) {
    this.request = request;
    this.deliveries = request.parts().services().deliveries();
  }

  /// Adds a cancellation that has just been applied. Thread-safe.
  void add(Reply.Cancelled cancelled) {
    if (cancelled.inFlight()) {
      boolean isInDoubt = deliveries.deposedLeaderMayCall();
      starts.add(isInDoubt ? deliveries.earliestStart(cancelled.job().number()) : Instant.MIN);
    }
  }

  /// Returns how many of the jobs may have an attempt in flight. Can block after a failover.
  ///
  /// @param jobs the number of jobs in the request
  long count(int jobs) {
    if (starts.stream().allMatch(Instant.MIN::equals)) {
      return starts.size();
    }
    request.memory().keep((long) BYTES_PER_JOB * jobs);
    request.barrier().await();
    Instant now = request.parts().clock().instant();
    return starts.stream().filter(start -> !start.isAfter(now)).count();
  }
}
