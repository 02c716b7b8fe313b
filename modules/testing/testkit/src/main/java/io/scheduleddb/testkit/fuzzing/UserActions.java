package io.scheduleddb.testkit.fuzzing;

import io.scheduleddb.api.delivery.HistoryEntry;
import io.scheduleddb.api.delivery.Notification;
import io.scheduleddb.api.delivery.RedeliveryOptions;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Policies.Misfire;
import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.namespace.Quota;
import io.scheduleddb.api.service.RedeliveryService;
import io.scheduleddb.testkit.model.JobHistory;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The requests that users make. To add a kind of request, write a method and call it from [#step].
final class UserActions {
  private final RandomUsers users;
  private final SecretActions secrets;

  UserActions(SecretActions secrets, RandomUsers users) {
    this.users = users;
    this.secrets = secrets;
  }

  /// Performs at most one random action.
  void step() {
    switch (users.random().nextInt(42)) {
      case 0, 1, 2, 3, 4, 5 -> users.createJob();
      case 6 -> users.repeatCreate();
      case 7, 8 -> anyJob(this::cancel);
      case 9 -> anyJob(this::delete);
      case 10, 11 -> anyJob(this::pause);
      case 12, 13, 14 -> anyJob(this::resume);
      case 15, 16, 17 -> anyJob(history -> users.read(history, Consistency.LINEARIZABLE));
      case 18, 19 -> anyJob(history -> users.read(history, Consistency.LOCAL));
      case 20 -> anyJob(this::pauseBriefly);
      case 21 -> users.createBatch();
      case 22, 23 -> users.replace();
      case 24 -> anyJob(this::trigger);
      case 25, 26 -> anyJob(this::redeliver);
      case 27 -> redeliverAll();
      case 28, 29 -> anyJob(this::backfill);
      case 30, 31 -> limit();
      case 32, 33, 34 -> changeCalendar();
      case 35 -> anyJob(users::reschedule);
      case 36 -> limitNamespace();
      case 39 -> new BulkActions(users).run();
      case 40 -> secrets.change();
      case 41 -> reuseId();
      default -> {}
    }
  }

  /// Makes a request that keeps an execution from starting as planned.
  void interrupt() {
    switch (users.random().nextInt(12)) {
      case 0, 1, 2 -> anyJob(this::pause);
      case 3, 4 -> anyJob(this::resume);
      case 5 -> anyJob(this::pauseBriefly);
      case 6 -> anyJob(this::trigger);
      case 7 -> anyJob(this::cancel);
      default -> users.replace();
    }
  }

  /// Configures, pauses, resumes or deletes a queue.
  private void limit() {
    Random random = users.random();
    String name = users.queue();
    users.log(
        switch (random.nextInt(5)) {
          case 0 -> new QueueCommand.DeleteQueue(name);
          case 1 -> new QueueCommand.PauseQueue(name, true, null);
          case 2 -> new QueueCommand.PauseQueue(name, false, null);
          default ->
              new QueueCommand.PutQueue(
                  users.keySettings().draw(limits(name, random)), random.nextBoolean());
        });
  }

  private void limitNamespace() {
    Random random = users.random();
    Queue.Rate rate = new Queue.Rate(1 + random.nextInt(6), Duration.ofSeconds(10));
    users.limit(new Quota(0, null, random.nextInt(3) == 0 ? rate : null, random.nextInt(4)));
  }

  private static Queue limits(String name, Random random) {
    Queue.Rate rate = new Queue.Rate(1 + random.nextInt(6), Duration.ofSeconds(10));
    return new Queue(
        name,
        random.nextInt(3) == 0 ? rate : null,
        random.nextInt(4),
        1 + random.nextInt(2),
        random.nextInt(6) == 0,
        null);
  }

  /// Changes a calendar, whether or not a job uses it yet.
  private void changeCalendar() {
    users.putCalendar(
        JobGenerator.CALENDARS.get(users.random().nextInt(JobGenerator.CALENDARS.size())));
  }

  private void anyJob(Consumer<JobHistory> action) {
    JobHistory history = users.anyJob();
    if (history != null) {
      action.accept(history);
    }
  }

  private void cancel(JobHistory history) {
    history.requests().askCancel(users.now());
    users.request(history, jobs -> jobs.cancel(history.id(), "changed", Precondition.none()));
  }

  private void delete(JobHistory history) {
    if (users.random().nextInt(3) == 0) {
      history.requests().askDelete();
      users.request(
          history,
          jobs -> {
            jobs.delete(history.id(), Precondition.none());
            return history;
          });
    }
  }

  private void reuseId() {
    if (users.random().nextInt(3) == 0) {
      users.reuseId(users.random().nextBoolean() ? this::backfill : this::trigger);
    }
  }

  private void pause(JobHistory history) {
    Instant until =
        users.random().nextBoolean()
            ? users.now().plusMillis(1_000 + users.random().nextInt(15_000))
            : null;
    boolean holdsRetries = users.now().toEpochMilli() % 2 == 0;
    Misfire misfire = misfire();
    users.requestServices(
        history,
        services ->
            services
                .pauses()
                .pause(history.id(), until, misfire, holdsRetries, "wait", Precondition.none()));
  }

  /// Triggers an extra execution.
  private void trigger(JobHistory history) {
    int drawn = users.random().nextInt(8);
    Overlap overlap = drawn < Overlap.values().length ? Overlap.values()[drawn] : null;
    users.request(
        history, jobs -> jobs.trigger(history.id(), overlap, "asked", null, Precondition.none()));
  }

  /// Redelivers an execution that had ended when it was last observed. Another request may have
  /// reopened it since.
  private void redeliver(JobHistory history) {
    List<Instant> over = history.attempts().over(users.random().nextInt(4));
    if (!over.isEmpty()) {
      Instant due = over.get(users.random().nextInt(over.size()));
      users.requestServices(
          history,
          services ->
              services
                  .redeliveries()
                  .redeliver(
                      history.id(),
                      due,
                      RedeliveryOptions.because("mended"),
                      null,
                      Precondition.none()));
    }
  }

  private void redeliverAll() {
    Set<Outcome> outcomes =
        users.random().nextBoolean()
            ? Set.of(Outcome.FAILED, Outcome.TIMEOUT)
            : Set.of(Outcome.values());
    int limit = 1 + users.random().nextInt(20);
    Map<String, String> labels = limit % 4 == 0 ? Map.of(Notification.LABEL, "true") : Map.of();
    HistoryEntry.Filter filter = new HistoryEntry.Filter(outcomes, null, labels, null, null);
    users.request(services ->
        services.redeliveries().redeliver(filter, null, limit, RedeliveryOptions.because("all")));
  }

  private void backfill(JobHistory history) {
    Instant to = users.now().minusMillis(users.random().nextInt(3_000));
    Instant from = to.minusMillis(1 + users.random().nextInt(40_000));
    Overlap overlap = users.random().nextInt(3) == 0 ? Overlap.ALLOW : null;
    boolean again = users.random().nextInt(3) == 0;
    users.requestServices(
        history,
        services ->
            services
                .redeliveries()
                .backfill(
                    history.id(),
                    new RedeliveryService.Backfill(from, to, overlap, again, "past"),
                    Precondition.none()));
  }

  /// Pauses a job and resumes it soon afterward.
  private void pauseBriefly(JobHistory history) {
    pause(history);
    users.later(() -> resume(history));
  }

  private void resume(JobHistory history) {
    Misfire misfire = misfire();
    users.requestServices(
        history,
        services -> services.pauses().resume(history.id(), misfire, "enough", Precondition.none()));
  }

  /// Returns a misfire policy for a pause, or null for the default.
  private @Nullable Misfire misfire() {
    int drawn = users.random().nextInt(5);
    return drawn < Misfire.values().length ? Misfire.values()[drawn] : null;
  }
}
