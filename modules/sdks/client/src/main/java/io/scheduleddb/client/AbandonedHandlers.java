package io.scheduleddb.client;

import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The handlers of one pool that ignore their stop signal. A limited number of them run without a
 * slot. The others keep theirs, which bounds the number of threads.
 */
final class AbandonedHandlers {
  /** A job with this many abandoned handlers gets no further one. */
  private static final int MAX_PER_JOB = 3;

  /** With this margin, one job stays below the limit even if it hangs in all slots at once. */
  private static final int MARGIN = 10;

  /** How long after its abandonment a handler only postpones other attempts. Then they fail. */
  private static final long MAX_POSTPONEMENT_SECONDS = 30;

  private final int concurrency;
  private final Map<LeaseState, AbandonedHandler> handlers = new LinkedHashMap<>();

  /**
   * The jobs of which no handler has ended in time since one was abandoned. Their running ones may
   * hang too.
   */
  private final Set<String> hangingJobs = new HashSet<>();

  AbandonedHandlers(int concurrency) {
    this.concurrency = concurrency;
  }

  /** Adds a handler, and returns whether that frees a slot. */
  synchronized boolean add(LeaseState state, AbandonedHandler handler) {
    hangingJobs.add(handler.jobId());
    handlers.put(state, handler);
    return occupiedSlots() == 0;
  }

  /** Records the end of any handler, and returns whether that frees a slot. */
  synchronized boolean remove(LeaseState state, String jobId) {
    boolean wasOverLimit = occupiedSlots() > 0;
    boolean endedInTime = handlers.remove(state) == null;
    if (endedInTime || ofJob(jobId).isEmpty()) {
      hangingJobs.remove(jobId);
    }
    return endedInTime || wasOverLimit;
  }

  private int occupiedSlots() {
    return Math.max(0, Math.max(0, handlers.size() - MARGIN) - concurrency);
  }

  synchronized boolean occupyAllSlotsBut(int reserved) {
    return occupiedSlots() >= concurrency - reserved;
  }

  /**
   * Returns the report that declines a lease if its job is at its limit.
   *
   * @param running all handlers that haven't ended, including the abandoned ones
   */
  synchronized Optional<LeaseReport> refusal(JsonObject lease, Collection<JobContext> running) {
    if (handlers.isEmpty() || followsHangingTry(lease)) {
      return Optional.empty();
    }
    String jobId = lease.string("job_id").orElse("");
    List<LeaseState> abandoned = ofJob(jobId);
    long count =
        hangingJobs.contains(jobId)
            ? running.stream().filter(job -> job.jobId().equals(jobId)).count()
            : abandoned.size();
    if (count < MAX_PER_JOB) {
      return Optional.empty();
    }
    // A released execution keeps its place in the queue. The delay grows, so that a backlog stays
    // out of the way.
    long delaySeconds = abandoned.getLast().overdueSeconds();
    String token = lease.string("token").orElseThrow();
    return Optional.of(
        abandoned.size() < MAX_PER_JOB
            ? postponement(token, delaySeconds)
            : refusalBehind(abandoned.get(0), token, delaySeconds));
  }

  /** The tries of a step are limited, and the handler must get to the last one's failure. */
  private boolean followsHangingTry(JsonObject lease) {
    return handlers.entrySet().stream()
        .anyMatch(each ->
            each.getKey().isSuspendedEarly()
                && each.getValue().executionId().equals(lease.value("execution_id")));
  }

  /** Returns the report for a lease that has an earlier handler in its way. */
  static LeaseReport refusalBehind(LeaseState earlier, String token, long delaySeconds) {
    return earlier.overdueSeconds() >= MAX_POSTPONEMENT_SECONDS
        ? LeaseReport.fail(
            token,
            new JobFailedException(
                "not started: an abandoned handler of this job is still running in the worker"))
        : postponement(token, delaySeconds);
  }

  private static LeaseReport postponement(String token, long delaySeconds) {
    long seconds = Math.clamp(delaySeconds, 1, MAX_POSTPONEMENT_SECONDS);
    return LeaseReport.release(token).with("delay", Duration.ofSeconds(seconds).toString());
  }

  private List<LeaseState> ofJob(String jobId) {
    return handlers.entrySet().stream()
        .filter(each -> each.getValue().jobId().equals(jobId))
        .map(Map.Entry::getKey)
        .toList();
  }

  synchronized int count() {
    return handlers.size();
  }

  synchronized List<AbandonedHandler> list() {
    return List.copyOf(handlers.values());
  }
}
