package io.scheduleddb.web;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.ResultPage;
import io.scheduleddb.api.TraceContext;
import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.delivery.PendingRetry;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobFilter;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Pause;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.job.RetryPolicy;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.log.IdempotencyKey;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.schedule.DstRules;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobInterval;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import io.scheduleddb.api.service.JobService;
import io.scheduleddb.api.service.PauseService;
import io.scheduleddb.api.telemetry.Telemetry;
import io.scheduleddb.api.telemetry.Tracing;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// A scheduler that only stores jobs, with a fixed clock.
public final class InMemoryScheduling implements JobService, PauseService {
  /// The number of times that the backlog was read.
  final AtomicInteger backlogs = new AtomicInteger();

  public static final Instant NOW = Instant.parse("2026-01-02T03:04:05.006Z");

  final Map<String, Job> jobs = new LinkedHashMap<>();

  /// The spans of the requests that created jobs.
  public final List<TraceContext> traces = new ArrayList<>();

  public final Map<String, PendingRetry> retries = new ConcurrentHashMap<>();
  final Map<String, String> fingerprints = new LinkedHashMap<>();
  final Map<String, String> keys = new LinkedHashMap<>();
  public final List<JobDraft> drafts = new ArrayList<>();

  /// The control operations that were requested, such as triggers and pauses.
  public final List<String> requestedOperations = new ArrayList<>();

  public final List<@Nullable IdempotencyKey> wishKeys = new ArrayList<>();
  final List<Execution> executions = new ArrayList<>();
  public final Semaphore held = new Semaphore(0);
  public volatile @Nullable CountDownLatch holding;
  volatile @Nullable Consistency asked;
  volatile boolean inFlight;
  volatile @Nullable RuntimeException failure;

  /// Whether pages are streamed.
  volatile boolean large;

  /// The number of items of a streamed page that can be read before reading fails.
  volatile int readable = Integer.MAX_VALUE;

  @Override
  public synchronized Reply.Stored create(JobDraft draft) {
    fail();
    drafts.add(draft);
    if (Tracing.REQUEST.isBound()) {
      traces.add(Tracing.REQUEST.get());
    }
    JobSpec spec = spec(draft);
    Job before = jobs.get(spec.id().value());
    if (before != null) {
      if (Objects.equals(fingerprints.get(spec.id().value()), draft.fingerprint())) {
        return new Reply.Stored(before, false);
      }
      throw new ProblemException(Problem.Kind.CONFLICT, "job " + spec.id() + " exists and differs");
    }
    Instant due = spec.schedule() instanceof Schedule.Once once ? once.due() : NOW;
    Job job = new Job(jobs.size() + 1, spec, JobStatus.PENDING, due, 1, NOW, NOW, 1, null, null);
    jobs.put(spec.id().value(), job);
    fingerprints.put(spec.id().value(), draft.fingerprint());
    return new Reply.Stored(job, true);
  }

  @Override
  public CompletableFuture<Reply.Stored> propose(JobDraft draft) {
    return CompletableFuture.completedFuture(create(draft));
  }

  @Override
  public synchronized List<Reply.Stored> createAll(
      List<JobDraft> all, @Nullable IdempotencyKey key) {
    if (key != null) {
      use(key);
    }
    List<Reply.Stored> stored = new ArrayList<>();
    for (int i = 0; i < all.size(); i++) {
      try {
        stored.add(create(all.get(i)));
      } catch (ProblemException refusal) {
        throw new ProblemException(refusal.problem().of(i));
      }
    }
    return stored;
  }

  @Override
  public synchronized void use(IdempotencyKey key) {
    String before = keys.putIfAbsent(key.value(), key.fingerprint());
    if (before != null && !before.equals(key.fingerprint())) {
      throw new ProblemException(Problem.Kind.KEY_REUSED, "the key came with other content before");
    }
  }

  private JobSpec spec(JobDraft draft) {
    JobValues job = draft.values().copy();
    job.complete(JobSchema.ID, () -> "made-" + (jobs.size() + 1));
    job.complete(JobSchema.MISFIRE_POLICY, () -> Policies.Misfire.FIRE_ALL);
    job.complete(JobSchema.OVERLAP_POLICY, () -> Policies.Overlap.SKIP);
    job.complete(JobSchema.DELIVERY, () -> Policies.Guarantee.AT_LEAST_ONCE);
    job.complete(JobSchema.WEBHOOK_METHOD, () -> "POST");
    job.complete(JobSchema.WEBHOOK_BODY, () -> Target.Body.ENVELOPE);
    job.complete(JobSchema.TIMEOUT, () -> Duration.ofSeconds(30));
    job.complete(RetryPolicy.DEFAULT);
    return job.spec(schedule(draft));
  }

  private static Schedule schedule(JobDraft draft) {
    String zone = draft.get(JobSchema.TIME_ZONE, "UTC");
    String cron = draft.get(JobSchema.CRON_EXPRESSION);
    if (cron != null) {
      return new Schedule.Cron(
          cron,
          zone,
          draft.get(JobSchema.CRON_DIALECT, Schedule.Dialect.UNIX),
          new DstRules(
              draft.get(JobSchema.DST_GAP, DstRules.Gap.RUN_AFTER),
              draft.get(JobSchema.DST_OVERLAP, DstRules.Overlap.ONCE)));
    }
    String rule = draft.get(JobSchema.RRULE);
    if (rule != null) {
      return new Schedule.Recurrence(rule, NOW.truncatedTo(ChronoUnit.SECONDS), zone, null);
    }
    return switch (draft.get(JobSchema.INTERVAL)) {
      case JobInterval.Exact exact -> new Schedule.Every(exact.duration(), NOW);
      case JobInterval.Civil civil -> new Schedule.EveryPeriod(civil.period(), NOW, zone);
      case null -> {
        Instant later = NOW.plus(draft.get(JobSchema.DELAY, Duration.ZERO));
        yield new Schedule.Once(draft.get(JobSchema.TIMESTAMP, later));
      }
    };
  }

  private void fail() {
    if (failure != null) {
      throw failure;
    }
  }

  @Override
  public Preview preview(JobDraft draft, int count) {
    JobSpec spec = spec(draft);
    return new Preview(spec, outlook(spec, List.of(NOW, NOW.plusSeconds(60))));
  }

  @Override
  public Preview previewReplacement(JobDraft draft, Precondition expected, int count) {
    return preview(draft, count);
  }

  @Override
  public Outlook outlook(Job job, int count) {
    return outlook(job.spec(), count == 0 ? List.of() : List.of(NOW));
  }

  private static Outlook outlook(JobSpec spec, List<Instant> next) {
    return spec.schedule() instanceof Schedule.Cron cron
        ? new Outlook("normal form", cron.dst(), next)
        : new Outlook(null, null, next);
  }

  @Override
  public synchronized Reply.Stored replace(JobDraft draft, Precondition expected) {
    fail();
    drafts.add(draft);
    JobSpec spec = spec(draft);
    Job before = jobs.get(spec.id().value());
    check(spec.id(), expected);
    Instant due = spec.schedule() instanceof Schedule.Once once ? once.due() : NOW;
    Job after =
        before == null
            ? new Job(jobs.size() + 1, spec, JobStatus.PENDING, due, 1, NOW, NOW, 1, null, null)
            : before.replaced(spec, due, 1, NOW);
    jobs.put(spec.id().value(), after);
    return new Reply.Stored(after, before == null);
  }

  private void check(JobId id, Precondition expected) {
    String rejectionReason = expected.rejectionReason(id, jobs.get(id.value()));
    if (rejectionReason != null) {
      throw new ProblemException(Problem.Kind.PRECONDITION_FAILED, rejectionReason);
    }
  }

  @Override
  public synchronized Reply.Cancelled cancel(
      JobId id, @Nullable String reason, Precondition expected) {
    check(id, expected);
    Job job = found(id).moved(JobStatus.CANCELLED, null, NOW).because(reason);
    jobs.put(id.value(), job);
    return new Reply.Cancelled(job, inFlight);
  }

  @Override
  public synchronized void delete(JobId id, Precondition expected) {
    check(id, expected);
    found(id);
    jobs.remove(id.value());
  }

  @Override
  public synchronized Job pause(
      JobId id,
      @Nullable Instant until,
      Policies.@Nullable Misfire misfire,
      @Nullable String reason,
      Precondition expected) {
    check(id, expected);
    Pause pause =
        until == null && misfire == null
            ? null
            : new Pause(until == null ? Pause.OPEN : until, misfire);
    Job job = found(id).moved(JobStatus.PAUSED, null, NOW).because(reason).with(pause);
    jobs.put(id.value(), job);
    return job;
  }

  @Override
  public synchronized Job resume(
      JobId id,
      Policies.@Nullable Misfire misfire,
      @Nullable String reason,
      Precondition expected) {
    check(id, expected);
    requestedOperations.add(misfire + " " + reason);
    Job job = found(id).moved(JobStatus.PENDING, NOW, NOW).because(reason);
    jobs.put(id.value(), job);
    return job;
  }

  @Override
  public synchronized Reply.Placed trigger(
      JobId id,
      Policies.@Nullable Overlap overlap,
      @Nullable String reason,
      @Nullable IdempotencyKey key,
      Precondition expected) {
    check(id, expected);
    requestedOperations.add(overlap + " " + reason + " " + (key == null ? "" : key.value()));
    wishKeys.add(key);
    return new Reply.Placed(found(id), NOW, SlotEntry.Origin.TRIGGERED);
  }

  @Override
  public Job job(JobId id, Consistency consistency) {
    hold();
    return seen(id, consistency);
  }

  /// Blocks until the test releases the latch, if one is set.
  private void hold() {
    CountDownLatch until = holding;
    if (until != null) {
      held.release();
      try {
        until.await();
      } catch (InterruptedException e) {
        throw new IllegalStateException(e);
      }
    }
  }

  private synchronized Job seen(JobId id, Consistency consistency) {
    fail();
    asked = consistency;
    return found(id);
  }

  private Job found(JobId id) {
    Job job = jobs.get(id.value());
    if (job == null) {
      throw new ProblemException(Problem.Kind.NOT_FOUND, "there is no job " + id);
    }
    return job;
  }

  @Override
  public synchronized ResultPage<Job, Long> jobs(
      JobFilter filter, long after, int limit, Consistency consistency) {
    asked = consistency;
    List<Job> all =
        jobs.values().stream().filter(job -> job.number() > after).filter(filter::shows).toList();
    return listing(all, limit, Job::number);
  }

  /// Returns a page that is streamed if `large` is set, and in memory otherwise.
  private <T, K> ResultPage<T, K> listing(List<T> all, int limit, Function<T, K> key) {
    List<T> page = all.subList(0, Math.min(limit, all.size()));
    K next = all.size() > limit ? key.apply(page.getLast()) : null;
    return large
        ? new ResultPage<>(
            IntStream.range(0, page.size()).mapToObj(i -> read(i, page)).iterator(), false, next)
        : new ResultPage<>(page, next);
  }

  private <T> T read(int index, List<T> page) {
    if (index >= readable) {
      throw new IllegalStateException("can't be read any more");
    }
    return page.get(index);
  }

  @Override
  public synchronized Map<JobStatus, Long> counts() {
    Map<JobStatus, Long> counts = new EnumMap<>(JobStatus.class);
    jobs.values().forEach(job -> counts.merge(job.status(), 1L, Long::sum));
    return counts;
  }

  @Override
  public ResultPage<Execution, Instant> executions(
      JobId id, @Nullable Instant before, int limit, Consistency consistency) {
    found(id);
    List<Execution> all =
        executions.stream().filter(e -> before == null || e.due().isBefore(before)).toList();
    return listing(all, limit, Execution::due);
  }

  @Override
  public List<Instant> next(JobId id, int count, Consistency consistency) {
    return IntStream.range(0, count).mapToObj(i -> NOW.plus(Duration.ofHours(i))).toList();
  }

  @Override
  public List<Load> slots(Instant from, Instant to, Consistency consistency) {
    return List.of(new Load(from, from.plusSeconds(10), 3));
  }

  @Override
  public Backlog backlog() {
    backlogs.incrementAndGet();
    return new Backlog(3, 4, 5);
  }

  /// When the dispatcher began its current step; null if it is idle.
  public volatile @Nullable Instant stepStartedAt;

  @Override
  public Telemetry.Vitals vitals() {
    return new Telemetry.Vitals(2, 9, 7, List.of(5L), NOW, 3, 4, stepStartedAt);
  }

  @Override
  public String webhookId(JobId id, Instant due) {
    return id + "@" + due.toEpochMilli();
  }

  @Override
  public @Nullable PendingRetry pendingRetry(Job job) {
    return retries.get(job.id().value());
  }
}
