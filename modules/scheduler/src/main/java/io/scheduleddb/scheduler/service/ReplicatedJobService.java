package io.scheduleddb.scheduler.service;

import io.scheduleddb.api.PartialPage;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.ResultPage;
import io.scheduleddb.api.ScanBudget;
import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.delivery.PendingRetry;
import io.scheduleddb.api.job.DeclarationState;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobFilter;
import io.scheduleddb.api.job.JobHealth;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.HistoryCommand;
import io.scheduleddb.api.log.IdempotencyKey;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.ManualRunCommand;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobField;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.service.JobService;
import io.scheduleddb.api.store.JobScan;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.telemetry.Telemetry;
import io.scheduleddb.schedule.ScheduleCalculator;
import io.scheduleddb.scheduler.config.SchedulerOptions;
import io.scheduleddb.scheduler.config.Slots;
import io.scheduleddb.scheduler.coordination.DeletedTimes;
import io.scheduleddb.scheduler.coordination.DeliveryFence;
import io.scheduleddb.scheduler.coordination.ExecutionIdFactory;
import io.scheduleddb.scheduler.coordination.InFlightCalls;
import io.scheduleddb.scheduler.policy.DependencyRules;
import io.scheduleddb.scheduler.policy.DueTimes;
import io.scheduleddb.scheduler.policy.ExecutionTimes;
import io.scheduleddb.scheduler.policy.FollowingExecutions;
import io.scheduleddb.scheduler.policy.MisfireRules;
import io.scheduleddb.scheduler.policy.RetrySummary;
import io.scheduleddb.scheduler.policy.SchedulePeriods;
import io.scheduleddb.scheduler.policy.UnknownZones;
import io.scheduleddb.scheduler.statemachine.CommandChecks;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Serves requests for jobs. Writes become commands, and reads are served from the local store at
/// the requested consistency.
public final class ReplicatedJobService implements JobService {
  private static final int MAX_SLOTS = 10_000;

  /// How many times a replacement is recomputed if the job keeps advancing concurrently.
  static final int MAX_TRIES = 10;

  private final SchedulerOptions options;
  private final CommandClient commandClient;
  private final CommandChecks checks;
  private final JobStore.Reader reader;
  private final JobCapacity capacity;
  private final JobCreator creator;
  private final JobRestarter restarter;
  private final DueTimes dueTimes;
  private final PauseSettler pauseSettler;
  private final InFlightCalls calls;
  private final InstantSource clock;
  private final DeletedTimes deletedTimes = new DeletedTimes();
  private final JobAdmission admission;
  private final ReplaceCommandFactory replaceCommands;
  private final JobMonitor monitor;
  private final RecentRefusals refusals;

  public ReplicatedJobService(
      CommandClient commandClient,
      CommandChecks checks,
      JobCapacity capacity,
      DueTimes dueTimes,
      InFlightCalls calls,
      InstantSource clock,
      JobAdmission admission,
      JobMonitor monitor) {
    this.options = capacity.options();
    this.commandClient = commandClient;
    this.checks = checks;
    this.reader = commandClient.reader();
    this.capacity = capacity;
    this.creator = new JobCreator(capacity, clock);
    this.restarter = new JobRestarter(commandClient, checks, creator, dueTimes, clock);
    this.dueTimes = dueTimes;
    this.pauseSettler = new PauseSettler(commandClient, dueTimes, checks);
    this.calls = calls;
    this.clock = clock;
    this.admission = admission;
    this.replaceCommands =
        new ReplaceCommandFactory(admission, checks, dueTimes, reader, options.retention());
    this.monitor = monitor;
    this.refusals = new RecentRefusals(clock);
  }

  /// Returns `now`, or the first millisecond that a deleted job with this ID hasn't used.
  public Instant firstFreeTime(JobId id, Instant now) {
    return deletedTimes.firstFree(id, now);
  }

  @Override
  public Reply.Stored create(JobDraft draft) {
    return CommandClient.await(() -> propose(draft).join());
  }

  @Override
  public CompletableFuture<Reply.Stored> propose(JobDraft draft) {
    // A namespace that was just full is refused without a command. A job with a unique key may be a
    // duplicate, which needs no room, so it always gets one.
    if (draft.get(JobSchema.UNIQUE_KEY) == null) {
      refusals.check(draft.namespace());
    }
    long index = dueTimes.index();
    JobCommand.CreateJob create = command(draft);
    List<JobDraft> drafts = List.of(draft);
    Command sent = dueTimes.withCalendarCheck(index, create.spec(), create);
    return creator
        .create(drafts, commandClient.proposal(create, sent))
        .whenComplete((_, refusal) -> refusals.note(draft.namespace(), refusal));
  }

  @Override
  public Reply.Stored withWholeJob(Reply.Stored stored) {
    Job job = stored.match() == Reply.Match.NONE ? null : reader.job(stored.job().number());
    return job == null ? stored : new Reply.Stored(job, false, stored.match());
  }

  @Override
  public void together(Runnable proposals) {
    commandClient.replicator().together(proposals);
  }

  /// Returns the time from which the `delay` of a job counts.
  private Instant startOfDelay(JobDraft draft) {
    JobId id = isImmediate(draft) ? draft.id() : null;
    return id == null ? clock.instant() : deletedTimes.firstFree(id, clock.instant());
  }

  private static boolean isImmediate(JobDraft draft) {
    return Duration.ZERO.equals(draft.get(JobSchema.DELAY)) && draft.get(JobSchema.AFTER) == null;
  }

  private JobCommand.CreateJob command(JobDraft draft) {
    JobAdmission.Admitted admitted = admission.admit(draft, startOfDelay(draft));
    return new JobCommand.CreateJob(
        admitted.spec(),
        admitted.firstDue(),
        draft.fingerprint(),
        draft.idempotencyKey(),
        CommandClient.trace(),
        draft.idOrigin(),
        draft.isPaused());
  }

  /// Admits the jobs of an atomic request.
  List<JobCommand.CreateJob> commands(List<JobDraft> drafts) {
    List<JobCommand.CreateJob> creates = new ArrayList<>(drafts.size());
    for (int i = 0; i < drafts.size(); i++) {
      try {
        creates.add(command(drafts.get(i)));
      } catch (ProblemException refusal) {
        throw new ProblemException(refusal.problem().of(i));
      }
    }
    return creates;
  }

  @Override
  public List<Reply.Stored> createAll(List<JobDraft> drafts, @Nullable IdempotencyKey key) {
    long index = dueTimes.index();
    List<JobCommand.CreateJob> creates = commands(drafts);
    JobCommand.CreateJobs all = new JobCommand.CreateJobs(creates, key);
    Command sent = all;
    for (JobCommand.CreateJob create : creates) {
      sent = dueTimes.withCalendarCheck(index, create.spec(), sent);
    }
    var proposal = commandClient.proposal(all, sent);
    return CommandClient.await(creator.create(drafts, proposal)::join).jobs();
  }

  @Override
  public void use(IdempotencyKey key) {
    commandClient.submit(new JobCommand.UseKey(key));
  }

  /// A cluster without early purging keeps its marks.
  @Override
  public void confirm(List<String> keys) {
    if (options.earlyPurge().isEnabled()) {
      commandClient.submit(new HistoryCommand.ConfirmCreates(keys));
    }
  }

  @Override
  public List<String> keysOfJobs(List<String> keys, Predicate<Job> condition) {
    commandClient.catchUp(Consistency.LINEARIZABLE);
    return keys.stream()
        .filter(key -> {
          JobStore.KeyUse use = reader.idempotencyKey(key);
          Job job = use == null ? null : reader.job(use.job());
          return job != null && condition.test(job);
        })
        .toList();
  }

  void checkCapacityForChildren(int more) {
    capacity.checkChildren(more);
  }

  @Override
  public Preview preview(JobDraft draft, int count) {
    JobAdmission.Admitted admitted = admission.admit(draft, clock.instant());
    return preview(admitted.spec(), admitted.firstDue(), count);
  }

  private Preview preview(JobSpec spec, Instant firstDue, int count) {
    return spec.schedule().hasInstants()
        ? new Preview(spec, outlook(spec, upcoming(spec, firstDue, 1, count)))
        : previewWithoutInstants(spec, null);
  }

  @Override
  public CreatePreview previewCreate(JobDraft draft, int count) {
    JobCommand.CreateJob create = command(draft);
    Reply.Stored found = checks.create(create);
    return new CreatePreview(
        found,
        () ->
            found == null
                ? preview(create.spec(), create.firstDue(), count)
                : previewUnstored(create, count));
  }

  /// Previews a job that its request wouldn't store, and whose predecessors therefore needn't
  /// exist.
  private Preview previewUnstored(JobCommand.CreateJob create, int count) {
    try {
      return preview(create.spec(), create.firstDue(), count);
    } catch (ProblemException refusal) {
      if (create.spec().schedule().hasInstants()
          || refusal.problem().kind() == Problem.Kind.UNAVAILABLE) {
        throw refusal;
      }
      return new Preview(create.spec(), outlook(create.spec(), List.of()));
    }
  }

  @Override
  public List<CreatePreview> previewCreateAll(List<JobDraft> drafts, @Nullable IdempotencyKey key) {
    List<JobCommand.CreateJob> creates = commands(drafts);
    List<CreatePreview> previews = new ArrayList<>(creates.size());
    for (CommandChecks.BatchItem item : checks.createAll(new JobCommand.CreateJobs(creates, key))) {
      JobCommand.CreateJob create = creates.get(previews.size());
      JobSpec spec = Objects.requireNonNullElse(item.linked(), create.spec());
      List<Instant> next = spec.schedule().hasInstants() ? List.of(create.firstDue()) : List.of();
      previews.add(new CreatePreview(item.found(), () -> new Preview(spec, outlook(spec, next))));
    }
    return previews;
  }

  @Override
  public void previewUse(IdempotencyKey key) {
    checks.use(key);
  }

  @Override
  public Map<JobId, JobId> endedByDeleting(List<JobId> deleted, Predicate<Job> isDeletedLater) {
    return new EndedDependents(reader).find(deleted, isDeletedLater);
  }

  @Override
  public List<String> warnings(JobDraft draft) {
    return admission.warnings(draft, clock.instant());
  }

  private Preview previewWithoutInstants(JobSpec spec, @Nullable Job stored) {
    JobSpec resolved = checks.resolve(spec, stored);
    return new Preview(resolved, outlook(resolved, List.of()));
  }

  @Override
  public List<Preview> previewAll(List<JobDraft> drafts) {
    List<Preview> previews = new ArrayList<>(drafts.size());
    Map<Integer, JobSpec> specs = new TreeMap<>();
    for (JobDraft draft : drafts) {
      try {
        JobAdmission.Admitted admitted = admission.admit(draft, clock.instant());
        JobSpec spec = admitted.spec();
        specs.put(previews.size(), spec);
        previews.add(
            new Preview(
                spec,
                outlook(
                    spec,
                    spec.schedule().hasInstants() ? List.of(admitted.firstDue()) : List.of())));
      } catch (ProblemException refusal) {
        throw new ProblemException(refusal.problem().of(previews.size()));
      }
    }
    new DependencyRules(reader.dependencies())
        .resolveAll(specs)
        .forEach(
            (index, spec) -> previews.set(index, new Preview(spec, previews.get(index).outlook())));
    return previews;
  }

  @Override
  public Preview previewReplacement(
      JobDraft draft, @Nullable IdempotencyKey key, Precondition expected, int count) {
    JobId id = Objects.requireNonNull(draft.id());
    Job stored = reader.job(id);
    String rejectionReason = expected.rejectionReason(id, stored);
    if (rejectionReason != null && (key == null || storedBy(key) == null)) {
      throw new ProblemException(Problem.Kind.PRECONDITION_FAILED, rejectionReason);
    }
    JobCommand.ReplaceJob replace = replacement(draft, stored, replacementTime(id, draft));
    JobCommand.ReplaceJob debounced = ReplaceCommandFactory.debounced(draft, replace);
    List<Instant> missed =
        stored == null
                || replace.job().spec().isDueAs(stored.spec())
                || pauseSettler.withHeldTimes(replace, stored) != null
            ? List.of()
            : pauseSettler.preview(stored, replace.from());
    JobCommand.ReplaceJob request = (debounced == null ? replace : debounced).withKey(key);
    checks.replace(request, stored, missed);
    return previewChange(replace, stored, count);
  }

  @Override
  public JobSpec specForTest(JobDraft draft) {
    Job stored = reader.job(Objects.requireNonNull(draft.id()));
    JobCommand.ReplaceJob replace =
        replacement(draft, stored, clock.instant().truncatedTo(ChronoUnit.MILLIS));
    checks.replaceIgnoringSchedule(replace, stored);
    return previewChange(replace, stored, 1).spec();
  }

  private Preview previewChange(JobCommand.ReplaceJob replace, @Nullable Job stored, int count) {
    JobCommand.CreateJob job = replace.job();
    if (!job.spec().schedule().hasInstants()) {
      return previewWithoutInstants(job.spec(), stored);
    }
    if (replace.declaration() == DeclarationState.MARKER) {
      return new Preview(job.spec(), outlook(job.spec(), List.of()));
    }
    long executions = stored == null ? 1 : stored.executions() + (stored.nextDue() == null ? 1 : 0);
    List<Instant> next =
        stored != null && job.spec().isDueAs(stored.spec())
            ? upcoming(stored, count)
            : upcoming(job.spec(), job.firstDue(), executions, count);
    return new Preview(job.spec(), outlook(job.spec(), next));
  }

  @Override
  public Reply.Stored replace(JobDraft draft, @Nullable IdempotencyKey key, Precondition expected) {
    JobId id = Objects.requireNonNull(draft.id());
    commandClient.catchUp(Consistency.LINEARIZABLE);
    Instant from = replacementTime(id, draft);
    for (int tries = 0; tries < MAX_TRIES; tries++) {
      Job stored = reader.job(id);
      try {
        if (replace(draft, key, stored, from, expected) instanceof Reply.Stored reply) {
          return reply;
        }
        // The command was stale: an execution after `from` may already have started, because the
        // clock of the leader or of a deposed leader is ahead of this node's. Retry with a later
        // time.
        from = from.plus(DeliveryFence.CLOCKS_APART);
      } catch (ProblemException refusal) {
        boolean deleted =
            refusal.problem().kind() == Problem.Kind.NOT_FOUND
                && stored != null
                && reader.job(stored.number()) == null;
        // If the job was deleted in the meantime, retry, which creates it. Don't retry if the
        // caller's precondition requires the job that was deleted.
        if (!deleted || expected instanceof Precondition.SameJob) {
          throw refusal;
        }
      }
    }
    throw new ProblemException(
        Problem.Kind.UNAVAILABLE,
        "job \"" + id + "\" kept changing concurrently and was not replaced; retry the request");
  }

  /// Returns the current time. A zero `delay` asks for a new execution, so it skips the
  /// milliseconds in which the job already has one. That is rare on a real clock, but common on a
  /// test clock.
  private Instant replacementTime(JobId id, JobDraft draft) {
    Instant time = startOfDelay(draft).truncatedTo(ChronoUnit.MILLIS);
    Job job = isImmediate(draft) ? reader.job(id) : null;
    return job == null || job.spec().schedule().recurring()
        ? time
        : ExecutionTimes.firstFree(reader, job, time);
  }

  private Reply replace(
      JobDraft draft,
      @Nullable IdempotencyKey key,
      @Nullable Job stored,
      Instant from,
      Precondition expected) {
    long index = dueTimes.index();
    JobCommand.ReplaceJob replace = replacement(draft, stored, from);
    boolean needsRoom =
        replace.declaration() != DeclarationState.MARKER
            && (stored == null
                || (stored.isDeclarationMarker() && !replace.job().spec().isDueAs(stored.spec())));
    Precondition pinned =
        stored == null ? expected : replaceCommands.precondition(replace, stored, expected);
    if (stored != null && !replace.job().spec().isDueAs(stored.spec())) {
      JobCommand.ReplaceJob holding = pauseSettler.withHeldTimes(replace, stored);
      if (holding == null) {
        pauseSettler.settle(replace.id(), pinned, from);
      } else {
        replace = holding;
      }
    }
    JobCommand.ReplaceJob debounced = ReplaceCommandFactory.debounced(draft, replace);
    try {
      return submit(
          draft, (debounced == null ? replace : debounced).withKey(key), pinned, index, needsRoom);
    } catch (ProblemException refusal) {
      if (refusal.problem().kind() != Problem.Kind.PRECONDITION_FAILED
          || stored == null
          || pinned.equals(expected.pinnedTo(stored))) {
        throw refusal;
      }
      commandClient.catchUp(Consistency.LINEARIZABLE);
      return new Reply.Stale();
    }
  }

  private JobCommand.ReplaceJob replacement(JobDraft draft, @Nullable Job stored, Instant from) {
    return replaceCommands.replacement(draft, stored, from, CommandClient.trace());
  }

  private Reply submit(
      JobDraft draft,
      JobCommand.ReplaceJob replace,
      Precondition pinned,
      long index,
      boolean needsRoom) {
    Command command = CommandClient.given(replace.id(), pinned, replace);
    List<JobDraft> drafts = List.of(draft);
    var proposal =
        commandClient.proposal(
            replace, dueTimes.withCalendarCheck(index, replace.job().spec(), command));
    return CommandClient.await(
        (needsRoom ? creator.create(drafts, proposal) : proposal.get())::join);
  }

  @Override
  public @Nullable Job storedBy(IdempotencyKey key) {
    commandClient.catchUp(Consistency.LINEARIZABLE);
    JobStore.KeyUse use = reader.idempotencyKey(key.value());
    return use != null && key.fingerprint().equals(use.fingerprint())
        ? reader.job(use.job())
        : null;
  }

  @Override
  public @Nullable Job uniqueHolder(JobDraft draft, Consistency consistency) {
    String key = draft.get(JobSchema.UNIQUE_KEY);
    if (key == null) {
      return null;
    }
    commandClient.catchUp(consistency);
    return checks.uniqueHolder(draft.namespace(), key);
  }

  @Override
  public Reply.Cancelled cancel(JobId id, @Nullable String reason, Precondition expected) {
    // Catch up first: on a lagging node, an overdue job could appear to be on time.
    commandClient.catchUp(Consistency.LINEARIZABLE);
    Precondition pinned = expected.pinnedTo(commandClient.job(id));
    pauseSettler.settle(id, pinned, clock.instant());
    // Read the job again, because recording its missed executions may have advanced it.
    List<Instant> passed =
        new MisfireRules(dueTimes).passed(commandClient.job(id), clock.instant());
    JobCommand.CancelJob cancel = new JobCommand.CancelJob(id, reason, List.of(), passed);
    return commandClient.submit(id, pinned, cancel);
  }

  @Override
  public void previewCancel(Job job) {
    checks.cancel(job);
  }

  @Override
  public Job restart(JobId id, @Nullable String reason, Precondition expected) {
    return restarter.restart(id, reason, expected);
  }

  @Override
  public void previewRestart(Job job) {
    restarter.preview(job);
  }

  @Override
  public void delete(JobId id, Precondition expected) {
    Instant now = clock.instant().truncatedTo(ChronoUnit.MILLIS);
    Job job = reader.job(id);
    Instant free =
        job == null || job.spec().schedule().recurring()
            ? now
            : ExecutionTimes.firstFree(reader, job, deletedTimes.firstFree(id, now));
    commandClient.submit(id, expected, new JobCommand.DeleteJob(id));
    deletedTimes.deleted(id, free, now);
  }

  @Override
  public void previewDelete(JobId id) {
    checks.delete(id);
  }

  @Override
  public Reply.Placed trigger(
      JobId id,
      @Nullable Overlap overlap,
      @Nullable String reason,
      @Nullable String payload,
      @Nullable IdempotencyKey key,
      Precondition expected) {
    Job job = job(id, Consistency.LINEARIZABLE);
    if (payload != null
        && job.spec().target() instanceof Target.Http http
        && (http.method().equals("GET") || http.method().equals("HEAD"))) {
      throw JobAdmission.bad("/payload", "a " + http.method() + " request can't have a payload");
    }
    Instant now = clock.instant().truncatedTo(ChronoUnit.MILLIS);
    Instant at =
        Objects.requireNonNull(UnknownZones.nextOr(now, () -> firstUnscheduled(job.spec(), now)));
    ManualRunCommand.TriggerJob trigger =
        new ManualRunCommand.TriggerJob(
            id, at, overlap, reason, key, List.of(), payload, CommandClient.trace());
    return commandClient.submit(id, expected.pinnedTo(job), trigger);
  }

  @Override
  public void previewTrigger(Job job) {
    checks.trigger(
        job,
        new ManualRunCommand.TriggerJob(
            job.id(),
            clock.instant().truncatedTo(ChronoUnit.MILLIS),
            null,
            null,
            null,
            List.of(),
            null,
            null));
  }

  /// Returns the first millisecond at or after `at` that the schedule doesn't match.
  private Instant firstUnscheduled(JobSpec spec, Instant at) {
    Instant free = at;
    while (dueTimes.matchesSchedule(spec, free)) {
      free = free.plusMillis(1);
    }
    return free;
  }

  @Override
  public Job job(JobId id, Consistency consistency) {
    commandClient.catchUp(consistency);
    return withLiveStatus(commandClient.job(id));
  }

  /// Reports a job with a call in flight as `in_progress`. Calls in flight aren't stored, so only
  /// the delivering node knows of them. Other nodes, and a leader that has stepped down, report
  /// `pending` until an attempt is recorded.
  private Job withLiveStatus(Job job) {
    boolean delivering = job.status() == JobStatus.PENDING && !calls.dues(job.id()).isEmpty();
    return delivering ? job.as(JobStatus.IN_PROGRESS) : job;
  }

  @Override
  public ResultPage<Job, Long> jobs(
      JobFilter filter, long after, int limit, Consistency consistency) {
    commandClient.catchUp(consistency);
    JobScan scan =
        reader.scan(
            filter, after, limit + 1, PageBuilder.FIRST_READ_BYTES, new ScanBudget()::hasTime);
    ResultPage<Job, Long> page =
        new PageBuilder<>(
                Job::number,
                numbers -> matching(filter, reader.jobs(numbers, PageBuilder.PART_BYTES)))
            .page(withLiveStatus(scan.found()), limit);
    return scan.stoppedAfter() == null
        ? page
        : new ResultPage<>(page.items(), page.read(), scan.stoppedAfter());
  }

  private PartialPage<Job, Long> withLiveStatus(PartialPage<Job, Long> found) {
    return new PartialPage<>(
        found.items().stream().map(this::withLiveStatus).toList(), found.left());
  }

  /// Drops the jobs that no longer match the filter.
  private PartialPage<Job, Long> matching(JobFilter filter, PartialPage<Job, Long> found) {
    return withLiveStatus(
        new PartialPage<>(found.items().stream().filter(filter::shows).toList(), found.left()));
  }

  @Override
  public Map<JobStatus, Long> counts() {
    return reader.counts();
  }

  @Override
  public ResultPage<Execution, Instant> executions(
      JobId id, @Nullable Instant before, int limit, Consistency consistency) {
    commandClient.catchUp(consistency);
    long job = commandClient.job(id).number();
    return new PageBuilder<>(Execution::due, times -> executions(job, times))
        .page(reader.executions(job, before, limit + 1, PageBuilder.FIRST_READ_BYTES), limit);
  }

  /// Reads the executions at the given instants, which are sorted newest first. If further
  /// executions in the same time range were recorded after the page was listed, they are ignored.
  private PartialPage<Execution, Instant> executions(long job, List<Instant> times) {
    Instant end = times.getFirst().plusMillis(1);
    List<Execution> found =
        reader.executions(job, end, times.size(), PageBuilder.PART_BYTES).items();
    if (found.isEmpty()) {
      return PartialPage.complete(found);
    }
    Set<Instant> wanted = Set.copyOf(times);
    Instant last = found.getLast().due();
    return new PartialPage<>(
        found.stream().filter(each -> wanted.contains(each.due())).toList(),
        times.stream().filter(due -> due.isBefore(last)).toList());
  }

  @Override
  public List<Instant> next(JobId id, int count, Consistency consistency) {
    commandClient.catchUp(consistency);
    return upcoming(commandClient.job(id), count);
  }

  @Override
  public Outlook outlook(Job job, int count) {
    return outlook(job.spec(), count == 0 ? List.of() : upcoming(job, count));
  }

  @Override
  public List<JobField<?>> derivedRetryFields(JobSpec spec) {
    return admission.derivedRetryFields(spec);
  }

  @Override
  public String retrySummary(JobSpec spec, List<Instant> next) {
    return RetrySummary.of(
        spec, new FollowingExecutions(reader, dueTimes).interval(spec, next, clock.instant()));
  }

  @Override
  public @Nullable DroppedPeriod droppedPeriod(Job before, JobSpec after, Instant next) {
    return UnknownZones.known(
        () -> replaceCommands.editRules().dropped(before, after, next, clock.instant()));
  }

  private Outlook outlook(JobSpec spec, List<Instant> next) {
    String normalized =
        spec.schedule() instanceof Schedule.Cron cron
            ? ScheduleCalculator.canonical(cron, spec.id())
            : null;
    SchedulePeriods periods = new SchedulePeriods(dueTimes, spec);
    String reason =
        next.isEmpty() ? null : UnknownZones.known(() -> periods.leftOutAfter(clock.instant()));
    return new Outlook(normalized, ScheduleCalculator.dst(spec), next, reason);
  }

  private List<Instant> upcoming(Job job, int count) {
    Instant next = job.nextDue();
    return next == null || job.status() == JobStatus.PAUSED
        ? List.of()
        : upcoming(job.spec(), next, job.executions(), count);
  }

  private List<Instant> upcoming(JobSpec spec, Instant first, long executions, int count) {
    long limit = spec.bounds().maxOccurrences();
    int wanted = limit == 0 ? count : (int) Math.min(count, limit - executions + 1);
    List<Instant> upcoming = new ArrayList<>(wanted);
    upcoming.add(first);
    if (spec.schedule().recurring() && wanted > 1) {
      upcoming.addAll(UnknownZones.asked(spec, () -> dueTimes.next(spec, first, wanted - 1)));
    }
    return upcoming;
  }

  @Override
  public List<Load> slots(Instant from, Instant to, Consistency consistency) {
    commandClient.catchUp(consistency);
    Slots slots = options.slots();
    return reader.slots(slots.of(from), slots.of(to), MAX_SLOTS).stream()
        .map(load -> new Load(slots.start(load.slot()), slots.end(load.slot()), load.entries()))
        .toList();
  }

  @Override
  public Map<JobHealth.Reason, Long> unhealthyCounts() {
    return monitor.unhealthyCounts();
  }

  @Override
  public Backlog backlog() {
    return monitor.backlog();
  }

  @Override
  public Telemetry.Vitals vitals() {
    return monitor.vitals();
  }

  @Override
  public String executionId(JobId id, Instant due) {
    return ExecutionIdFactory.of(id, due.truncatedTo(ChronoUnit.MILLIS));
  }

  @Override
  public @Nullable JobHealth health(Job job) {
    return monitor.health(job);
  }

  @Override
  public @Nullable PendingRetry pendingRetry(Job job) {
    return PendingRetries.of(job, reader);
  }
}
