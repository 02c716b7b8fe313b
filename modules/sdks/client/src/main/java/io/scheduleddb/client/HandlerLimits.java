package io.scheduleddb.client;

import java.lang.System.Logger.Level;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Applies the {@link HandlerOptions} of a worker's handlers to their leases. */
final class HandlerLimits {
  private final Map<String, HandlerOptions> options;
  private final Requests requests;
  private final Set<String> warned = ConcurrentHashMap.newKeySet();

  HandlerLimits(Map<String, HandlerOptions> options, Requests requests) {
    this.options = Map.copyOf(options);
    this.requests = requests;
  }

  HandlerOptions of(String handler) {
    return options.getOrDefault(handler, HandlerOptions.none());
  }

  /**
   * Limits an attempt before its handler starts. This can block, so it runs on the handler's
   * thread.
   */
  void apply(JsonObject lease, JobContext job, LeaseState state) {
    HandlerOptions limits = of(job.handler());
    limits
        .maxAttempts()
        .ifPresent(max -> {
          if (state.isLastAttempt() && state.attemptInBudget() < max) {
            warnOnce(job, "maxAttempts", max);
          } else if (!state.isLastAttempt()
              && state.attemptInBudget() >= max
              && !isEnforcedByServer(job, max)) {
            state.forbidRetry();
          }
        });
    limits
        .workTimeout()
        .ifPresent(timeout -> {
          state.shortenWorkTimeout(timeout);
          if (lease.duration("work_timeout").orElse(timeout).compareTo(timeout) < 0) {
            warnOnce(job, "workTimeout", timeout);
          }
        });
  }

  /**
   * Returns whether the job has the limit too. The server's count is better, because it allows for
   * redeliveries and shutdowns.
   */
  private boolean isEnforcedByServer(JobContext job, int maxAttempts) {
    if (job.attempt() == 1) {
      return false;
    }
    try {
      return Requests.await(requests.send(ApiRequest.get("/jobs", job.jobId()), ApiResponse::json))
          .object("retry")
          .flatMap(retry -> retry.integer("max_attempts"))
          .filter(stored -> stored <= maxAttempts)
          .isPresent();
    } catch (ApiException | NoAnswerException unreadable) {
      // An outage must not make a failure final. The next attempt checks again.
      return !(unreadable instanceof ApiException refusal)
          || refusal.status() == 429
          || refusal.status() >= 500;
    }
  }

  private void warnOnce(JobContext job, String option, Object value) {
    if (warned.add(job.handler() + " " + option)) {
      BackgroundLog.log(
          Level.WARNING,
          "The handler \"%s\" has %s %s, but the job \"%s\" has a lower limit, which a worker cannot raise"
              .formatted(job.handler(), option, value, job.jobId()));
    }
  }
}
