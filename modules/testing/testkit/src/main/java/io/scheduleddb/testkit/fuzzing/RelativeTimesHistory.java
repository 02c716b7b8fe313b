package io.scheduleddb.testkit.fuzzing;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.CallSender;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.ExecutionCommand;
import io.scheduleddb.api.log.IdempotencyKey;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import io.scheduleddb.api.service.Services;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.testkit.model.PurgedSuccesses;
import io.scheduleddb.testkit.promises.DelaysAreFixed;
import io.scheduleddb.testkit.promises.ReferenceReplica;
import io.scheduleddb.testkit.promises.RequestsAreDebounced;
import io.scheduleddb.testkit.simulation.SimulatedCallSender;
import io.scheduleddb.testkit.simulation.SimulatedCluster;
import io.scheduleddb.testkit.simulation.SimulatedNode;
import io.scheduleddb.testkit.simulation.SimulationTrace;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.SequencedMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A random history of the jobs whose due times depend on events: one debounced job that receives
/// requests and their retries on any node, and jobs with a fixed delay. In every third history no
/// node fails, which allows stricter checks.
final class RelativeTimesHistory {
  private static final int STEPS = 40;
  private static final Duration DRAIN_TIME = Duration.ofSeconds(45);
  private static final JobId DEBOUNCED = new JobId("debounced");

  /// The jobs with a fixed delay: one that users leave alone, one that they pause and trigger, and
  /// one whose delay they also change.
  private static final List<JobId> FIXED =
      Stream.of("untouched", "controlled", "replaced").map(JobId::new).toList();

  private final HistorySetup setup;
  private final Random random;
  private final SimulatedCluster cluster;
  private final SimulationTrace trace;
  private final boolean calm;
  private final Duration delay;
  private final @Nullable Duration maxDelay;
  private final Duration fixedDelay;
  private final RequestsAreDebounced debouncing = new RequestsAreDebounced();
  private final DelaysAreFixed fixedDelays = new DelaysAreFixed();
  private int requests;
  private long debouncedJob;

  RelativeTimesHistory(HistorySetup setup) {
    this.setup = setup;
    random = setup.random;
    trace = setup.trace;
    calm = random.nextInt(3) == 0;
    delay = millis(4_000).plusMillis(1);
    maxDelay = random.nextInt(4) == 0 ? null : delay.plus(millis(5_000));
    fixedDelay = millis(6_000).plusSeconds(1);
    cluster = setup.start(3, !calm, !calm && random.nextBoolean());
    cluster.receiver = (_, call) -> respond(call);
  }

  private SimulatedCallSender.Response respond(CallSender.Delivery call) {
    trace.note(cluster.now(), "call", call.job(), call.due());
    if (call.job().equals(DEBOUNCED)) {
      debouncing.arrived(call);
      return new SimulatedCallSender.Response(200, millis(8_000));
    }
    return new SimulatedCallSender.Response(random.nextInt(4) == 0 ? 500 : 200, millis(3_000));
  }

  void play() {
    if (calm) {
      cluster.randomFaults().end();
    }
    cluster.advance(Duration.ofSeconds(5));
    FIXED.forEach(id -> ask(services -> services.jobs().create(fixed(id, fixedDelay))));
    NodeFaults faults = new NodeFaults(cluster);
    for (int i = 0; i < STEPS; i++) {
      request(++requests);
      if (random.nextInt(4) == 0) {
        retry();
      }
      control(FIXED.get(1 + random.nextInt(2)));
      if (!calm && random.nextBoolean()) {
        faults.step();
      }
      cluster.advance(millis(2_500).plusMillis(1));
      fixedJobs(cluster.leader(), fixedDelays::checkOpen);
    }
    setup.operator().endFaults();
    drain();
    retry();
    FIXED.forEach(
        id -> ask(services -> services.pauses().resume(id, null, null, Precondition.none())));
    drain();
    check();
  }

  private void drain() {
    for (int second = 0; second < DRAIN_TIME.toSeconds(); second++) {
      cluster.advance(Duration.ofSeconds(1));
      fixedJobs(cluster.leader(), fixedDelays::checkOpen);
    }
  }

  private void check() {
    List<RequestsAreDebounced.Request> logged = readLog();
    debouncing.checkDelivered(logged);
    Job debounced = Objects.requireNonNull(cluster.leader()).reader().job(DEBOUNCED);
    if (debounced != null || new PurgedSuccesses(cluster.committed()).of(debouncedJob).isEmpty()) {
      debouncing.checkRetriesIgnored(logged, debounced);
    }
    if (calm) {
      debouncing.checkCoalesced(logged);
    }
    fixedJobs(
        Objects.requireNonNull(cluster.leader()),
        (job, store) -> {
          fixedDelays.checkContinues(job, store);
          if (!job.id().equals(FIXED.getLast())) {
            fixedDelays.checkGaps(job, fixedDelay, job.id().equals(FIXED.getFirst()), store);
          }
        });
  }

  /// Returns the accepted requests in log order, and records the attempts that couldn't connect.
  private List<RequestsAreDebounced.Request> readLog() {
    SequencedMap<String, JobCommand.ReplaceJob> puts = new LinkedHashMap<>();
    new ReferenceReplica(cluster)
        .catchUp((entry, replies) -> {
          for (int i = 0; i < replies.size(); i++) {
            read(entry.commands().get(i).unwrapped(), replies.get(i), puts);
          }
        });
    return puts.values().stream().map(this::asRequest).toList();
  }

  private void read(
      Command command, Reply reply, SequencedMap<String, JobCommand.ReplaceJob> puts) {
    switch (command) {
      case JobCommand.ReplaceJob put
          when put.id().equals(DEBOUNCED) && reply instanceof Reply.Stored stored -> {
        debouncedJob = stored.job().number();
        puts.putIfAbsent(asRequest(put).payload(), put);
      }
      case ExecutionCommand.RecordAttempt record
          when record.entry().job() == debouncedJob
              && record.attempt().result().httpStatus() == 0 -> {
        Instant due = record.entry().due();
        puts.reversed().entrySet().stream()
            .filter(put -> !put.getValue().inFlight().contains(due))
            .findFirst()
            .ifPresent(put -> debouncing.attempted(put.getKey(), due));
      }
      default -> {}
    }
  }

  private RequestsAreDebounced.Request asRequest(JobCommand.ReplaceJob put) {
    String payload = Objects.requireNonNull(put.job().spec().target().payload());
    return new RequestsAreDebounced.Request(payload, put.from(), delay, maxDelay);
  }

  private void fixedJobs(@Nullable SimulatedNode node, BiConsumer<Job, JobStore.Reader> check) {
    if (node != null && node.isRunning()) {
      FIXED.stream()
          .map(node.reader()::job)
          .filter(Objects::nonNull)
          .forEach(job -> check.accept(job, node.reader()));
    }
  }

  /// Sends an earlier request again, as a client does that hasn't received its response.
  private void retry() {
    request(1 + random.nextInt(requests));
  }

  private void request(int number) {
    String payload = Integer.toString(number);
    JobValues job = values(DEBOUNCED);
    job.set(JobSchema.DELAY, delay);
    job.set(JobSchema.MAX_DELAY, maxDelay);
    job.set(JobSchema.OVERLAP_POLICY, Policies.Overlap.QUEUE);
    job.set(JobSchema.PAYLOAD, payload);
    IdempotencyKey key = new IdempotencyKey("request-" + payload, payload);
    trace.note(cluster.now(), "request", number);
    ask(services -> services.jobs().replace(draft(job), key, Precondition.none()));
  }

  private void control(JobId id) {
    Precondition any = Precondition.none();
    int action = random.nextInt(10);
    trace.note(cluster.now(), "control", id, action);
    switch (action) {
      case 0 -> ask(services -> services.pauses().pause(id, null, null, null, any));
      case 1, 2, 3 -> ask(services -> services.pauses().resume(id, null, null, any));
      case 4 -> ask(services -> services.jobs().trigger(id, null, null, null, any));
      case 5, 6 -> {
        if (id.equals(FIXED.getLast())) {
          JobDraft other = fixed(id, millis(6_000).plusSeconds(1));
          ask(services -> services.jobs().replace(other, any));
        }
      }
      default -> {}
    }
  }

  private JobDraft fixed(JobId id, Duration gap) {
    JobValues job = values(id).set(JobSchema.FIXED_DELAY, gap).set(JobSchema.MAX_ATTEMPTS, 2L);
    job.set(JobSchema.OVERLAP_POLICY, oneOf(Policies.Overlap.values()));
    job.set(JobSchema.MISFIRE_POLICY, oneOf(Policies.Misfire.values()));
    job.set(JobSchema.DELIVERY, oneOf(Policies.Guarantee.values()));
    job.set(JobSchema.CONCURRENCY_KEY, random.nextBoolean() ? "shared" : null);
    boolean bounded = !id.equals(FIXED.getLast()) && random.nextBoolean();
    return draft(job.set(JobSchema.MAX_OCCURRENCES, bounded ? 1L + random.nextInt(8) : null));
  }

  private JobDraft draft(JobValues job) {
    return new JobDraft(setup.conditions.place(job), null, null, NamespaceName.DEFAULT);
  }

  private static JobValues values(JobId id) {
    return new JobValues()
        .set(JobSchema.ID, id.value())
        .set(JobSchema.WEBHOOK_URL, "http://" + id + ".test/");
  }

  private void ask(Function<Services, Object> request) {
    SimulatedNode node = cluster.someNode();
    if (node.isRunning() && !node.isFrozen()) {
      node.ask(request);
    }
  }

  private <T> T oneOf(T[] values) {
    return values[random.nextInt(values.length)];
  }

  private Duration millis(int below) {
    return Duration.ofMillis(random.nextInt(below));
  }
}
