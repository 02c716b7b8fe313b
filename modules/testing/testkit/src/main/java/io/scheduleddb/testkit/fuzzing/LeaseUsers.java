package io.scheduleddb.testkit.fuzzing;

import io.scheduleddb.api.Invariant;
import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.delivery.RedeliveryOptions;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.NamespaceCommand;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.namespace.Quota;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobInterval;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import io.scheduleddb.api.service.Services;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.testkit.promises.LeaseRecorder;
import io.scheduleddb.testkit.simulation.SimulatedCluster;
import io.scheduleddb.testkit.simulation.SimulatedNode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Simulates users who put worker, callback and webhook jobs into the same queues, switch jobs
/// between these kinds, and control them. A job keeps its queue, key and policies.
final class LeaseUsers {
  static final NamespaceName TEAM = new NamespaceName("team");
  static final List<String> QUEUES = List.of(TEAM.qualify("main"), TEAM.qualify("other"));
  static final List<String> HANDLERS = List.of("resize", "export");

  private static final int MAX_JOBS = 16;
  private static final Precondition ANY = Precondition.none();

  private final SimulatedCluster cluster;
  private final Random random;
  private final LeaseRecorder recorder;
  private final Conditions conditions;

  /// The seeds from which the jobs' lasting fields are drawn, by index.
  private final List<Long> jobs = new ArrayList<>();

  private final Instant lastDate;

  /// Creates users whose recurring jobs end at `lastDate`.
  LeaseUsers(
      SimulatedCluster cluster, LeaseRecorder recorder, Conditions conditions, Instant lastDate) {
    this.cluster = cluster;
    this.random = cluster.random();
    this.recorder = recorder;
    this.conditions = conditions;
    this.lastDate = lastDate;
  }

  /// What limits the starts of the jobs.
  enum Limits {
    /// The queues have random limits, and so may the namespace.
    QUEUES,
    /// The queues can also be fair, and have strict priorities, key rates and bursts.
    ORDERED_QUEUES,
    /// Only the namespace has limits, so those of a queue can't hide a fault in them.
    NAMESPACE
  }

  /// Creates the namespace and the queues with random limits.
  void setLimits(Limits limits) {
    if (limits == Limits.NAMESPACE) {
      Queue.Rate rate = rate();
      Quota quota = new Quota(0, null, rate, rate == null ? 2 + random.nextInt(8) : 0);
      insist(cluster, new NamespaceCommand.PutNamespace(TEAM, quota));
      return;
    }
    boolean limited = random.nextInt(3) == 0;
    Quota quota = limited ? new Quota(0, null, rate(), random.nextInt(5)) : Quota.NONE;
    insist(cluster, new NamespaceCommand.PutNamespace(TEAM, quota));
    for (String name : QUEUES) {
      Queue queue =
          limits == Limits.ORDERED_QUEUES
              ? conditions.keySettings.draw(QueueOrderHistory.settings(name, random))
              : new Queue(name, rate(), random.nextInt(4), 1 + random.nextInt(2), false, null);
      insist(cluster, new QueueCommand.PutQueue(queue, true));
    }
  }

  private Queue.@Nullable Rate rate() {
    return random.nextInt(3) == 0 ? new Queue.Rate(2 + random.nextInt(8), seconds(5)) : null;
  }

  /// Submits a command until it succeeds.
  static void insist(SimulatedCluster cluster, Command command) {
    CompletableFuture<Reply> reply;
    do {
      reply = cluster.someNode().submit(command);
      cluster.advance(seconds(1));
    } while (reply.state() != Future.State.SUCCESS);
  }

  void step() {
    if (jobs.size() < 4 || (jobs.size() < MAX_JOBS && random.nextInt(3) == 0)) {
      jobs.add(random.nextLong());
      JobDraft draft = draft(jobs.size() - 1);
      ask(services -> services.jobs().create(draft));
      return;
    }
    int index = random.nextInt(jobs.size());
    JobId id = id(index);
    String queue = QUEUES.get(random.nextInt(QUEUES.size()));
    switch (random.nextInt(28)) {
      case 0, 1, 2, 3, 4 -> ask(services -> services.jobs().replace(draft(index), ANY));
      case 5 -> ask(services -> services.jobs().cancel(id, null, ANY));
      case 6 -> run(services -> services.jobs().delete(id, ANY));
      case 7, 8 -> ask(services -> services.jobs().trigger(id, null, null, null, ANY));
      case 9 -> ask(services -> services.pauses().pause(id, null, null, null, ANY));
      case 10 -> ask(services -> services.pauses().pause(id, null, null, true, null, ANY));
      case 11, 12, 13 -> ask(services -> services.pauses().resume(id, null, null, ANY));
      case 14 -> ask(services -> services.queues().pause(queue, null));
      case 15, 16, 17 -> resumeDeliveries();
      case 18 -> ask(services -> services.deliveries().pause(null));
      case 19 -> {
        List<Instant> only = DeliveryActions.selectRetries(recorder.store(), id, random);
        ask(services -> DeliveryActions.retryNow(services, id, only));
      }
      case 20 -> {
        ask(services -> services.jobs().cancel(id, null, ANY));
        cluster.after(
            Duration.ofMillis(200),
            () -> ask(services -> services.jobs().replace(draft(index), ANY)));
      }
      case 21, 22 -> replaceLeasedJobs();
      default -> controlExecution(id);
    }
  }

  private void replaceLeasedJobs() {
    List<JobId> leased = recorder.catchUp().open().map(lease -> lease.spec.id()).toList();
    IntStream.range(0, jobs.size())
        .filter(index -> leased.contains(id(index)))
        .forEach(index -> ask(services -> services.jobs().replace(draft(index), ANY)));
  }

  private void controlExecution(JobId id) {
    JobStore.Reader store = recorder.store();
    Job job = store.job(id);
    List<Execution> newest = job == null ? List.of() : store.executions(job.number(), null, 3);
    List<SlotEntry> open = job == null ? List.of() : store.entries(job.number());
    if (random.nextBoolean() && !newest.isEmpty()) {
      Instant due = newest.get(random.nextInt(newest.size())).due();
      ask(services ->
          services
              .redeliveries()
              .redeliver(
                  id, due, new RedeliveryOptions(null, random.nextBoolean(), false), null, ANY));
    } else if (!open.isEmpty()) {
      run(services -> services.executions().cancel(id, open.getFirst().due(), null, ANY));
    }
  }

  /// Ends all pauses.
  void resumeAll() {
    resumeDeliveries();
    recorder.catchUp().jobs.values().stream()
        .filter(job -> job.status() == JobStatus.PAUSED)
        .toList()
        .forEach(job -> ask(services -> services.pauses().resume(job.id(), null, null, ANY)));
  }

  private void resumeDeliveries() {
    if (recorder.catchUp().deliveriesPaused) {
      ask(services -> services.deliveries().resume());
    }
    QUEUES.stream()
        .filter(queue -> recorder.catchUp().queue(queue).paused())
        .forEach(queue -> ask(services -> services.queues().resume(queue)));
  }

  private JobDraft draft(int index) {
    JobValues job = lastingFields(new Random(jobs.get(index))).set(JobSchema.ID, id(index).value());
    // Every third job is always a worker job, which allows stricter checks.
    int kind = index % 3 == 0 ? 0 : random.nextInt(6);
    if (kind < 3) {
      job.set(JobSchema.WORKER_ABSENCE, Policies.WorkerAbsence.values()[index % 2]);
      job.set(JobSchema.HANDLER, HANDLERS.get(random.nextInt(HANDLERS.size())));
    } else {
      job.set(JobSchema.WEBHOOK_URL, "http://job-" + index + ".test/");
      job.set(JobSchema.COMPLETION, kind < 5 ? Target.Completion.CALLBACK : null);
    }
    if (kind < 5) {
      job.set(JobSchema.WORK_TIMEOUT, seconds(3 + random.nextInt(30)));
      job.set(JobSchema.HEARTBEAT_TIMEOUT, kind == 4 ? null : seconds(5 + random.nextInt(6)));
    }
    return new JobDraft(conditions.place(job), null, null, TEAM);
  }

  private JobValues lastingFields(Random fixed) {
    JobValues job = new JobValues();
    if (fixed.nextInt(3) == 0) {
      job.set(JobSchema.INTERVAL, new JobInterval.Exact(seconds(4 + fixed.nextInt(8))));
      job.set(JobSchema.LAST_DATE, lastDate);
      job.set(JobSchema.MISFIRE_POLICY, Policies.Misfire.values()[fixed.nextInt(3)]);
    } else {
      job.set(JobSchema.DELAY, Duration.ofMillis(Math.max(0, random.nextInt(5_500) - 1_500)));
      job.set(JobSchema.MAX_DELAY, fixed.nextInt(4) == 0 ? seconds(6) : null);
      job.set(
          JobSchema.PAYLOAD, fixed.nextInt(3) == 0 ? Integer.toString(random.nextInt(9)) : null);
    }
    job.set(JobSchema.QUEUE, QUEUES.get(fixed.nextInt(4) / 3));
    job.set(JobSchema.PRIORITY, 4L + fixed.nextInt(3));
    job.set(JobSchema.CONCURRENCY_KEY, fixed.nextInt(3) == 0 ? "key" : null);
    job.set(JobSchema.OVERLAP_POLICY, Policies.Overlap.values()[fixed.nextInt(4)]);
    job.set(JobSchema.MISFIRE_MAX_AGE, fixed.nextInt(4) == 0 ? seconds(12) : null);
    job.set(JobSchema.DELIVERY, fixed.nextInt(5) == 0 ? Policies.Guarantee.AT_MOST_ONCE : null);
    job.set(JobSchema.MAX_ATTEMPTS, 1L + fixed.nextInt(4));
    return job.set(JobSchema.INITIAL_BACKOFF, seconds(1)).set(JobSchema.MAX_BACKOFF, seconds(4));
  }

  private static JobId id(int index) {
    return new JobId(TEAM.qualify("job-" + index));
  }

  private void run(Consumer<Services> request) {
    ask(services -> {
      request.accept(services);
      return true;
    });
  }

  private void ask(Function<Services, Object> request) {
    SimulatedNode node = cluster.someNode();
    if (node.isRunning() && !node.isFrozen()) {
      ProblemException refusal = node.ask(request).refusal();
      // Shortly before the last date, a recurring job would never be due.
      boolean late = cluster.now().plusSeconds(15).isAfter(lastDate);
      if (refusal != null && !late) {
        Invariant.check(refusal.problem().errors().isEmpty(), "requests are valid", refusal);
      }
    }
  }

  private static Duration seconds(int count) {
    return Duration.ofSeconds(count);
  }
}
