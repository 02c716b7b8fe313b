package io.scheduleddb.scheduler.service;

import io.scheduleddb.api.PartialPage;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.ResultPage;
import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.delivery.PendingRetry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobFilter;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.IdempotencyKey;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.service.JobService;
import io.scheduleddb.api.store.Capacity;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.telemetry.Telemetry;
import io.scheduleddb.schedule.ScheduleCalculator;
import io.scheduleddb.scheduler.config.SchedulerOptions;
import io.scheduleddb.scheduler.config.Slots;
import io.scheduleddb.scheduler.coordination.DeliveryFence;
import io.scheduleddb.scheduler.coordination.JobLocks;
import io.scheduleddb.scheduler.coordination.WebhookIds;
import io.scheduleddb.scheduler.policy.DueTimes;
import io.scheduleddb.scheduler.policy.MisfireRules;
import io.scheduleddb.scheduler.policy.UnknownZones;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Where users' requests are taken: changes become commands, questions are answered from the store
/// once this node has caught up as far as the asker wants.
public final class ReplicatedJobService implements JobService {
  private static final int MAX_SLOTS = 10_000;

  /// How often a change is reckoned anew when the job has moved on meanwhile.
  private static final int MAX_TRIES = 10;

  private final SchedulerOptions options;
  private final CommandClient requests;
  private final JobStore.Reader reader;
  private final Capacity capacity;
  private final DueTimes dues;
  private final PauseSettler pauses;
  private final JobLocks holds;
  private final InstantSource clock;
  private final JobAdmission admission;
  private final ReplaceCommandFactory amendments;
  private final Supplier<Telemetry.Vitals> vitals;
  private final BacklogCounter backlog;
  private final RecentRefusals refusals;

  public ReplicatedJobService(
      SchedulerOptions options,
      CommandClient requests,
      Capacity capacity,
      DueTimes dues,
      JobLocks holds,
      InstantSource clock,
      JobAdmission admission,
      Supplier<Telemetry.Vitals> vitals) {
    this.options = options;
    this.requests = requests;
    this.reader = requests.reader();
    this.capacity = capacity;
    this.dues = dues;
    this.pauses = new PauseSettler(requests, dues);
    this.holds = holds;
    this.clock = clock;
    this.admission = admission;
    this.amendments = new ReplaceCommandFactory(admission, dues);
    this.vitals = vitals;
    this.refusals = new RecentRefusals(clock);
    this.backlog = new BacklogCounter(reader, options.slots(), clock);
  }

  @Override
  public Reply.Stored create(JobDraft draft) {
    return CommandClient.await(() -> propose(draft).join());
  }

  @Override
  public CompletableFuture<Reply.Stored> propose(JobDraft draft) {
    refusals.check(draft.namespace());
    long index = dues.index();
    Command.CreateJob create = command(draft);
    checkCapacity(1);
    return requests
        .propose(dues.reckoned(index, create.spec(), create))
        .thenApply(Reply.Stored.class::cast)
        .whenComplete((_, refusal) -> refusals.note(draft.namespace(), refusal));
  }

  private Command.CreateJob command(JobDraft draft) {
    JobAdmission.Admitted admitted = admission.admit(draft, clock.instant());
    return new Command.CreateJob(
        admitted.spec(),
        admitted.firstDue(),
        draft.fingerprint(),
        draft.idempotencyKey(),
        CommandClient.trace());
  }

  @Override
  public List<Reply.Stored> createAll(List<JobDraft> drafts, @Nullable IdempotencyKey key) {
    long index = dues.index();
    List<Command.CreateJob> creates = new ArrayList<>(drafts.size());
    for (int i = 0; i < drafts.size(); i++) {
      try {
        creates.add(command(drafts.get(i)));
      } catch (ProblemException refusal) {
        throw new ProblemException(refusal.problem().of(i));
      }
    }
    checkCapacity(creates.size());
    Command all = new Command.CreateJobs(creates, key);
    for (Command.CreateJob create : creates) {
      all = all instanceof Command.Reckoned ? all : dues.reckoned(index, create.spec(), all);
    }
    return ((Reply.StoredAll) requests.submit(all)).jobs();
  }

  @Override
  public void use(IdempotencyKey key) {
    requests.submit(new Command.UseKey(key));
  }

  private void checkCapacity(int more) {
    String shortage = capacity.shortage();
    if (shortage != null) {
      throw new ProblemException(Problem.Kind.CAPACITY, shortage);
    }
    long jobs = 0;
    for (long count : counts().values()) {
      jobs += count;
    }
    if (jobs + more > options.jobLimit()) {
      throw new ProblemException(
          Problem.Kind.CAPACITY, "limit: %d jobs, current: %d".formatted(options.jobLimit(), jobs));
    }
  }

  @Override
  public Preview preview(JobDraft draft, int count) {
    JobAdmission.Admitted admitted = admission.admit(draft, clock.instant());
    List<Instant> next = coming(admitted.spec(), admitted.firstDue(), 1, count);
    return new Preview(admitted.spec(), outlook(admitted.spec(), next));
  }

  @Override
  public Preview previewReplacement(JobDraft draft, Precondition expected, int count) {
    JobId id = Objects.requireNonNull(draft.id());
    requests.catchUp(Consistency.LINEARIZABLE);
    Job stored = reader.job(id);
    String objection = expected.objection(id, stored);
    if (objection != null) {
      throw new ProblemException(Problem.Kind.PRECONDITION_FAILED, objection);
    }
    if (stored == null) {
      return preview(draft, count);
    }
    Instant from = clock.instant().truncatedTo(ChronoUnit.MILLIS);
    Command.CreateJob job = amendments.replacement(draft, stored, from, null).job();
    boolean over = stored.nextDue() == null;
    List<Instant> next =
        job.spec().isDueAs(stored.spec())
            ? coming(stored, count)
            : coming(job.spec(), job.firstDue(), stored.occurrences() + (over ? 1 : 0), count);
    return new Preview(job.spec(), outlook(job.spec(), next));
  }

  @Override
  public Reply.Stored replace(JobDraft draft, Precondition expected) {
    JobId id = Objects.requireNonNull(draft.id());
    requests.catchUp(Consistency.LINEARIZABLE);
    Instant from = clock.instant().truncatedTo(ChronoUnit.MILLIS);
    for (int tries = 0; tries < MAX_TRIES; tries++) {
      Job stored = reader.job(id);
      if (stored == null) {
        checkCapacity(1);
      }
      try {
        if (replace(draft, stored, from, expected) instanceof Reply.Stored answer) {
          return answer;
        }
        // The leader's clock was ahead of this node's, or a deposed leader's may have been.
        from = from.plus(DeliveryFence.CLOCKS_APART);
      } catch (ProblemException refusal) {
        boolean deleted =
            refusal.problem().kind() == Problem.Kind.NOT_FOUND
                && stored != null
                && reader.job(stored.number()) == null;
        // A replacement doesn't need the old job, unless the caller asked for that very one.
        if (!deleted || expected instanceof Precondition.SameJob) {
          throw refusal;
        }
      }
    }
    throw new ProblemException(
        Problem.Kind.UNAVAILABLE, "job \"" + id + "\" changes too fast; nothing was changed");
  }

  private Reply replace(JobDraft draft, @Nullable Job stored, Instant from, Precondition expected) {
    long index = dues.index();
    Command.ReplaceJob replace = amendments.replacement(draft, stored, from, CommandClient.trace());
    Precondition pinned = stored == null ? expected : expected.pinnedTo(stored);
    if (stored != null && !replace.job().spec().isDueAs(stored.spec())) {
      pauses.settle(replace.id(), pinned, from);
    }
    Command command = CommandClient.given(replace.id(), pinned, replace);
    return requests.submit(dues.reckoned(index, replace.job().spec(), command));
  }

  @Override
  public Reply.Cancelled cancel(JobId id, @Nullable String reason, Precondition expected) {
    // A node that lags would take the job for one that is on time.
    requests.catchUp(Consistency.LINEARIZABLE);
    Precondition pinned = expected.pinnedTo(requests.job(id));
    pauses.settle(id, pinned, clock.instant());
    // One that is stored only now may have instants behind it that this request knows nothing of.
    List<Instant> passed = new MisfireRules(dues).passed(requests.job(id), clock.instant());
    Command.CancelJob cancel = new Command.CancelJob(id, reason, List.of(), passed);
    return (Reply.Cancelled) requests.submit(id, pinned, cancel);
  }

  @Override
  public void delete(JobId id, Precondition expected) {
    requests.submit(id, expected, new Command.DeleteJob(id));
  }

  @Override
  public Reply.Placed trigger(
      JobId id,
      @Nullable Overlap overlap,
      @Nullable String reason,
      @Nullable IdempotencyKey key,
      Precondition expected) {
    Job job = job(id, Consistency.LINEARIZABLE);
    Instant now = clock.instant().truncatedTo(ChronoUnit.MILLIS);
    Instant at = Objects.requireNonNull(UnknownZones.nextOr(now, () -> beside(job.spec(), now)));
    Command.TriggerJob trigger = new Command.TriggerJob(id, at, overlap, reason, key, List.of());
    return (Reply.Placed) requests.submit(id, expected.pinnedTo(job), trigger);
  }

  /// The first millisecond from `at` on that the schedule doesn't name.
  private Instant beside(JobSpec spec, Instant at) {
    Instant free = at;
    while (dues.isNamed(spec, free)) {
      free = free.plusMillis(1);
    }
    return free;
  }

  @Override
  public Job job(JobId id, Consistency consistency) {
    requests.catchUp(consistency);
    return seen(requests.job(id));
  }

  /// What is on its way isn't in the store: only the node that delivers knows. Every other node,
  /// and this one once it has learned that it leads no more, says `pending` until an attempt is
  /// recorded.
  private Job seen(Job job) {
    boolean delivering = job.status() == JobStatus.PENDING && holds.isInFlight(job.id());
    return delivering ? job.seenAs(JobStatus.IN_PROGRESS) : job;
  }

  @Override
  public ResultPage<Job, Long> jobs(
      JobFilter filter, long after, int limit, Consistency consistency) {
    requests.catchUp(consistency);
    PartialPage<Job, Long> found = reader.jobs(filter, after, limit + 1, PageBuilder.AT_ONCE);
    return new PageBuilder<>(
            Job::number, numbers -> shown(filter, reader.jobs(numbers, PageBuilder.PART)))
        .page(seen(found), limit);
  }

  private PartialPage<Job, Long> seen(PartialPage<Job, Long> found) {
    return new PartialPage<>(found.items().stream().map(this::seen).toList(), found.left());
  }

  /// Without those that aren't in the list any more.
  private PartialPage<Job, Long> shown(JobFilter filter, PartialPage<Job, Long> found) {
    return seen(
        new PartialPage<>(found.items().stream().filter(filter::shows).toList(), found.left()));
  }

  @Override
  public Map<JobStatus, Long> counts() {
    return reader.counts();
  }

  @Override
  public ResultPage<Execution, Instant> executions(
      JobId id, @Nullable Instant before, int limit, Consistency consistency) {
    requests.catchUp(consistency);
    long job = requests.job(id).number();
    return new PageBuilder<>(Execution::due, dues -> executions(job, dues))
        .page(reader.executions(job, before, limit + 1, PageBuilder.AT_ONCE), limit);
  }

  /// Those at these instants. Others may have come between them.
  private PartialPage<Execution, Instant> executions(long job, List<Instant> dues) {
    Instant behind = dues.getFirst().plusMillis(1);
    List<Execution> found = reader.executions(job, behind, dues.size(), PageBuilder.PART).items();
    if (found.isEmpty()) {
      return PartialPage.whole(found);
    }
    Set<Instant> wanted = Set.copyOf(dues);
    Instant last = found.getLast().due();
    return new PartialPage<>(
        found.stream().filter(each -> wanted.contains(each.due())).toList(),
        dues.stream().filter(due -> due.isBefore(last)).toList());
  }

  @Override
  public List<Instant> next(JobId id, int count, Consistency consistency) {
    requests.catchUp(consistency);
    return coming(requests.job(id), count);
  }

  @Override
  public Outlook outlook(Job job, int count) {
    return outlook(job.spec(), count == 0 ? List.of() : coming(job, count));
  }

  private static Outlook outlook(JobSpec spec, List<Instant> next) {
    String normalized =
        spec.schedule() instanceof Schedule.Cron cron
            ? ScheduleCalculator.canonical(cron, spec.id())
            : null;
    return new Outlook(normalized, ScheduleCalculator.dst(spec), next);
  }

  private List<Instant> coming(Job job, int count) {
    Instant next = job.nextDue();
    return next == null || job.status() == JobStatus.PAUSED
        ? List.of()
        : coming(job.spec(), next, job.occurrences(), count);
  }

  private List<Instant> coming(JobSpec spec, Instant first, long occurrences, int count) {
    long most = spec.bounds().maxOccurrences();
    int wanted = most == 0 ? count : (int) Math.min(count, most - occurrences + 1);
    List<Instant> coming = new ArrayList<>(wanted);
    coming.add(first);
    if (spec.schedule().recurring() && wanted > 1) {
      coming.addAll(UnknownZones.asked(spec, () -> dues.next(spec, first, wanted - 1)));
    }
    return coming;
  }

  @Override
  public List<Load> slots(Instant from, Instant to, Consistency consistency) {
    requests.catchUp(consistency);
    Slots slots = options.slots();
    return reader.slots(slots.of(from), slots.of(to), MAX_SLOTS).stream()
        .map(load -> new Load(slots.start(load.slot()), slots.end(load.slot()), load.entries()))
        .toList();
  }

  @Override
  public Backlog backlog() {
    return backlog.now();
  }

  @Override
  public Telemetry.Vitals vitals() {
    return vitals.get();
  }

  @Override
  public String webhookId(JobId id, Instant due) {
    return WebhookIds.of(id, due.truncatedTo(ChronoUnit.MILLIS));
  }

  @Override
  public @Nullable PendingRetry pendingRetry(Job job) {
    return PendingRetries.of(job, reader);
  }
}
