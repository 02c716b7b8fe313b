package io.scheduleddb.scheduler.service;

import static io.scheduleddb.api.delivery.ExecutionState.Untimed.LEASED;

import io.scheduleddb.api.DiagnosticText;
import io.scheduleddb.api.Event;
import io.scheduleddb.api.LeaseTokenMask;
import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.Utf8Text;
import io.scheduleddb.api.access.KeyBinding;
import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.lease.LeaseId;
import io.scheduleddb.api.lease.ReportResult;
import io.scheduleddb.api.lease.StoredLease;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import io.scheduleddb.api.service.ExecutionService;
import io.scheduleddb.api.service.JobService;
import io.scheduleddb.api.service.StepService;
import io.scheduleddb.api.step.ChildResult;
import io.scheduleddb.api.step.ParentLink;
import io.scheduleddb.api.step.StepLimits;
import io.scheduleddb.api.step.StepList;
import io.scheduleddb.api.step.StepNames;
import io.scheduleddb.api.step.StoredStep;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.store.OpenExecutions;
import io.scheduleddb.api.telemetry.Tracing;
import io.scheduleddb.scheduler.coordination.LeaseTokens;
import io.scheduleddb.scheduler.step.StepRecords;
import io.scheduleddb.scheduler.tracing.AttemptTraces;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Reads steps, creates and lists children, and sends events.
public record ReplicatedStepService(
    CommandClient commandClient,
    LeaseTokens tokens,
    ReplicatedJobService jobs,
    AttemptTraces traces)
    implements StepService {
  private static final int MAX_PAGE_RESULT_BYTES = 512 << 10;
  private static final int MAX_EXAMINED_EXECUTIONS = 20;

  @Override
  public StepList steps(ExecutionService.Snapshot execution) {
    StepRecords records = records(execution.job(), execution.execution().due());
    StepList list = records == null ? StepList.EMPTY : records.list();
    Map<String, String> values = new HashMap<>(list.values());
    values.replaceAll((_, value) -> LeaseTokenMask.mask(value));
    for (StoredStep step : list.steps()) {
      if (step.kind() == StoredStep.Kind.FAILURE) {
        values.computeIfPresent(step.name(), (_, error) -> DiagnosticText.clean(error));
      }
    }
    return new StepList(list.restarts(), list.steps(), values, list.failures());
  }

  @Override
  public Reply.ChildrenCreated createChildren(
      String token,
      NamespaceName namespace,
      String group,
      SequencedMap<String, JobDraft> drafts,
      KeyBinding caller) {
    LeaseId lease = openLease(token);
    Job job = job(lease);
    JobSpec spec = job.spec();
    JobId parent = spec.id();
    if (!parent.namespace().equals(namespace)) {
      throw new ProblemException(
          Problem.Kind.FORBIDDEN,
          "children are in the namespace of their parent, so the path must begin with /namespaces/"
              + parent.namespace());
    }

    StepRecords records = records(lease.job(), lease.due());
    StoredStep step = records == null ? null : records.step(group);
    // A known key keeps its definition, which may no longer be valid, for example because its time
    // has passed.
    JobDraft unused =
        new JobDraft(new JobValues().set(JobSchema.DELAY, Duration.ZERO), null, null, namespace);
    Set<String> added =
        drafts.keySet().stream()
            .filter(key -> records == null || step == null || records.child(step, key) == null)
            .collect(Collectors.toSet());
    List<JobDraft> children =
        drafts.entrySet().stream()
            .map(each ->
                added.contains(each.getKey())
                    ? inheriting(each.getValue(), spec.placement())
                    : unused)
            .toList();
    List<JobCommand.CreateJob> creates =
        ScopedValue.where(Tracing.CREATOR, Optional.ofNullable(traces.context(job, lease)))
            .call(() -> jobs.commands(children));
    jobs.checkCapacityForChildren(added.size());
    boolean hasKeys = creates.stream().anyMatch(each -> each.spec().policies().unique() != null);
    return commandClient.submit(
        new JobCommand.CreateChildren(
            lease, parent, group, List.copyOf(drafts.keySet()), creates, hasKeys ? caller : null));
  }

  /// Gives a child its parent's priority and key, unless it has its own. A key that orders its jobs
  /// isn't inherited, because it would make the children run one at a time.
  private JobDraft inheriting(JobDraft child, QueuePlacement parent) {
    JobDraft draft =
        child.with(JobSchema.PRIORITY, child.get(JobSchema.PRIORITY, (long) parent.priority()));
    String name = child.get(JobSchema.QUEUE);
    Queue queue =
        name == null || parent.key() == null ? null : commandClient.reader().queues().queue(name);
    return queue != null
            && !queue.ordersKey(parent.key())
            && child.get(JobSchema.CONCURRENCY_KEY) == null
        ? draft.with(JobSchema.CONCURRENCY_KEY, parent.key())
        : draft;
  }

  @Override
  public JobService.Page<ChildResult> children(
      String token, String group, String after, int limit) {
    LeaseId lease = openLease(token);
    StepRecords records = records(lease.job(), lease.due());
    StoredStep step = records == null ? null : records.step(group);
    if (records == null || step == null || step.kind() != StoredStep.Kind.CHILDREN) {
      throw new ProblemException(
          Problem.Kind.NOT_FOUND, "the execution has no group " + StepNames.quoted(group));
    }
    List<ChildResult> page = new ArrayList<>();
    Iterator<ChildResult> children = records.children(step).after(after, limit + 1).iterator();
    for (int bytes = 0;
        children.hasNext() && page.size() < limit && bytes < MAX_PAGE_RESULT_BYTES; ) {
      page.add(children.next());
      bytes += Utf8Text.size(page.getLast().result()) + Utf8Text.size(page.getLast().error());
    }
    return new JobService.Page<>(page, children.hasNext());
  }

  @Override
  public Event sendEvent(
      JobId id,
      @Nullable Instant due,
      String name,
      String value,
      @Nullable String eventId,
      Precondition expected) {
    int bytes = Utf8Text.size(value);
    if (bytes > StepLimits.MAX_VALUE_BYTES) {
      throw new ProblemException(
          Problem.Kind.TOO_LARGE,
          "the value of the event has %d bytes, and the limit is %d; store large data elsewhere, and send its location"
              .formatted(bytes, StepLimits.MAX_VALUE_BYTES));
    }
    EventSender sender = new EventSender(commandClient, id, name, value, eventId, expected);
    return due == null ? sender.sendToJob() : sender.sendTo(due);
  }

  @Override
  public @Nullable Instant startedAt(long job, Instant due) {
    StepRecords records = records(job, due);
    return records == null ? null : records.state().startedAt;
  }

  @Override
  public @Nullable String childKey(Job job) {
    ParentLink link = StepRecords.parentOf(commandClient.reader().notes(), job);
    return link == null ? null : link.key();
  }

  @Override
  public List<Resumable> resumableExecutions(Job job) {
    JobStore.Reader reader = commandClient.reader();
    List<Resumable> found = new ArrayList<>();
    for (SlotEntry entry : OpenExecutions.of(reader, job.number()).in(LEASED).stream().toList()) {
      StepRecords records = records(entry.job(), entry.due());
      if (records != null && records.state().hasProgress()) {
        boolean isHeld =
            reader.notes().note(entry.job(), entry.due(), ExecutionNote.HELD_SINCE) != null;
        found.add(
            new Resumable(
                entry.due(),
                reader.leases().isSuspended(entry),
                isHeld,
                records.state().openChildren));
      }
    }
    return found;
  }

  @Override
  public @Nullable Execution failureWithSteps(Job job, @Nullable String payload) {
    String handler = resumableHandler(job);
    if (handler == null) {
      return null;
    }
    Execution last = lastAttempted(job, payload);
    StepRecords records = last == null ? null : records(job.number(), last.due());
    if (last == null || records == null) {
      return null;
    }
    SlotEntry retry = commandClient.reader().nextRetry(job.number());
    boolean hasFailed =
        last.outcome() == null
            ? retry != null && retry.due().equals(last.due()) && retry.state() != LEASED
            : last.outcome() == Outcome.FAILED || last.outcome() == Outcome.TIMEOUT;
    return hasFailed && records.state().hasSteps() && records.state().handler.equals(handler)
        ? last
        : null;
  }

  private @Nullable Execution lastAttempted(Job job, @Nullable String payload) {
    JobStore.Reader reader = commandClient.reader();
    return reader
        .executions(job.number(), null, MAX_EXAMINED_EXECUTIONS, PageBuilder.FIRST_READ_BYTES)
        .items()
        .stream()
        .filter(each -> !each.attempts().isEmpty())
        .filter(each ->
            !job.spec().schedule().recurring()
                || Objects.equals(payload, reader.notes().payload(job.number(), each.due())))
        .findFirst()
        .orElse(null);
  }

  @Override
  public boolean losesSteps(ExecutionService.Snapshot execution) {
    StepRecords records = records(execution.job(), execution.execution().due());
    if (records == null || records.state().isCompleted || !records.state().hasSteps()) {
      return false;
    }
    Job job = commandClient.reader().job(execution.job());
    return job != null && !records.state().handler.equals(resumableHandler(job));
  }

  @Override
  public boolean mayStoreFirstStep(Job job) {
    JobStore.Reader reader = commandClient.reader();
    return resumableHandler(job) != null
        && OpenExecutions.of(reader, job.number()).in(LEASED).stream()
            .limit(MAX_EXAMINED_EXECUTIONS)
            .anyMatch(entry -> !StepRecords.stateOf(reader.notes(), entry).hasProgress());
  }

  /// Returns the handler of a job that can have steps, or else null.
  private static @Nullable String resumableHandler(Job job) {
    return job.spec().target() instanceof Target.Worker worker
            && job.spec().policies().delivery() != Policies.Guarantee.AT_MOST_ONCE
        ? worker.handler()
        : null;
  }

  @Override
  public boolean hasFailedChildren(ExecutionService.Snapshot execution) {
    return StepRecords.hasFailedChildren(
        commandClient.reader().notes(), execution.job(), execution.execution().due());
  }

  @Override
  public boolean hasFailed(ParentLink parent) {
    Outcome outcome = commandClient.reader().outcome(parent.job(), parent.due());
    return outcome == Outcome.FAILED || outcome == Outcome.TIMEOUT;
  }

  private LeaseId openLease(String token) {
    if (tokens.hasKey() ? tokens.verify(token) != null : LeaseTokens.isWellFormed(token)) {
      commandClient.catchUp(Consistency.LINEARIZABLE);
    }
    LeaseId id = tokens.verify(token);
    if (id == null) {
      throw new ProblemException(ReportResult.UnknownToken.PROBLEM);
    }
    StoredLease lease = commandClient.reader().leases().lease(job(id).number(), id.due());
    if (lease == null || !lease.phase().isOpen() || !lease.id().equals(id)) {
      throw new ProblemException(Problem.Kind.LEASE_ENDED, "the lease has ended");
    }
    return id;
  }

  private Job job(LeaseId lease) {
    Job job = commandClient.reader().job(lease.job());
    if (job == null) {
      throw new ProblemException(ReportResult.UnknownToken.PROBLEM);
    }
    return job;
  }

  private @Nullable StepRecords records(long job, Instant due) {
    return StepRecords.of(commandClient.reader().notes(), job, due);
  }
}
