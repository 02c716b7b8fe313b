package io.scheduleddb.scheduler.service;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.log.HistoryCommand.MakeRoom;
import io.scheduleddb.api.log.Replicator;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.log.SettingsCheck;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobSchema;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// Proposes commands that create jobs. At a limit on jobs, it has finished ones purged first, so
/// that no room has to be kept in advance. Thread-safe. What follows a reply runs on the apply
/// thread, and so must not read the store.
///
/// Only the state machine knows whether a command exceeds `max_jobs`, so it is repeated after that
/// refusal. Creates below the limits pay nothing for this.
final class JobCreator {
  /// Another create can take the room if the two commands end up in different log entries.
  private static final int MAX_REPEATS = 5;

  /// How long creates are refused without a log entry after the cluster had nothing to purge.
  private static final Duration REST = Duration.ofMillis(200);

  private final InstantSource clock;
  private final JobCapacity capacity;
  private final Replicator replicator;

  /// The number of commands that are being repeated.
  private final AtomicInteger repeating = new AtomicInteger();

  private volatile Instant failedAt = Instant.EPOCH;

  JobCreator(JobCapacity capacity, InstantSource clock) {
    this.clock = clock;
    this.capacity = capacity;
    this.replicator = capacity.replicator();
  }

  /// @param drafts the jobs that `proposal` may add, which are in one namespace
  /// @throws ProblemException if the cluster is full, and purging can't change that
  <R> CompletableFuture<R> create(List<JobDraft> drafts, Supplier<CompletableFuture<R>> proposal) {
    return add(
        () -> drafts.getFirst().namespace(),
        drafts.size(),
        failure -> mayLackPredecessor(drafts, failure),
        proposal);
  }

  /// Like [#create], for a command that lets a declaration's marker count as a job again.
  <R> CompletableFuture<R> revive(
      NamespaceName namespace, Supplier<CompletableFuture<R>> proposal) {
    return add(() -> namespace, 1, _ -> false, proposal);
  }

  private <R> CompletableFuture<R> add(
      Supplier<NamespaceName> namespace,
      int jobs,
      Predicate<Throwable> isRepeatable,
      Supplier<CompletableFuture<R>> proposal) {
    int excess = capacity.check(jobs);
    CompletableFuture<R> reply =
        excess == 0
            ? proposal.get()
            : makeRoomInCluster(new MakeRoom(null, excess, true), jobs)
                .thenCompose(_ -> proposal.get());
    return reply.exceptionallyCompose(failure ->
        (isAtMaxJobs(failure) || isRepeatable.test(failure))
                && capacity.options().earlyPurge().isEnabled()
            ? repeat(new MakeRoom(namespace.get(), jobs, true), proposal, MAX_REPEATS)
            : CompletableFuture.failedFuture(failure));
  }

  private CompletableFuture<Boolean> makeRoomInCluster(MakeRoom request, int jobs) {
    ProblemException refusal = capacity.refusal();
    if (Duration.between(failedAt, clock.instant()).abs().compareTo(REST) < 0) {
      throw refusal;
    }
    return hasMadeRoom(SettingsCheck.current().submit(request, replicator::submit))
        .whenComplete((hasRoom, failure) -> {
          if (failure == null && !hasRoom) {
            capacity.requestRoom(jobs);
            failedAt = clock.instant();
            throw refusal;
          }
        });
  }

  private <R> CompletableFuture<R> repeat(
      MakeRoom request, Supplier<CompletableFuture<R>> proposal, int repeatsLeft) {
    AtomicReference<CompletableFuture<R>> reply = new AtomicReference<>();
    repeating.incrementAndGet();
    replicator.together(() -> {
      CompletableFuture<Boolean> room = hasMadeRoom(replicator.submit(request));
      reply.set(
          proposal
              .get()
              .exceptionallyCompose(failure ->
                  room.thenCompose(hadRoom ->
                      hadRoom && repeatsLeft > 1 && isAtMaxJobs(failure)
                          ? repeat(request, proposal, repeatsLeft - 1)
                          : CompletableFuture.failedFuture(failure))));
    });
    return Objects.requireNonNull(reply.get()).whenComplete((_, _) -> repeating.decrementAndGet());
  }

  /// Completes with whether there is room now.
  private static CompletableFuture<Boolean> hasMadeRoom(CompletableFuture<Reply> reply) {
    return reply.thenApply(Reply.Done.class::isInstance);
  }

  /// Returns whether a job may have overtaken a predecessor from its batch that is being repeated.
  private boolean mayLackPredecessor(List<JobDraft> drafts, Throwable failure) {
    return repeating.get() > 0
        && drafts.stream().anyMatch(draft -> draft.get(JobSchema.AFTER) != null)
        && matches(failure, problem -> problem.kind() == Problem.Kind.INVALID_REQUEST);
  }

  private static boolean isAtMaxJobs(Throwable failure) {
    return matches(failure, problem -> problem.code() == Problem.Code.MAX_JOBS_REACHED);
  }

  private static boolean matches(Throwable failure, Predicate<Problem> condition) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    return cause instanceof ProblemException refusal && condition.test(refusal.problem());
  }
}
