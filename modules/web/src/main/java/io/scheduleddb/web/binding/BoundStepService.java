package io.scheduleddb.web.binding;

import io.scheduleddb.api.Event;
import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.access.KeyBinding;
import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.service.ExecutionService;
import io.scheduleddb.api.service.JobService;
import io.scheduleddb.api.service.StepService;
import io.scheduleddb.api.step.ChildResult;
import io.scheduleddb.api.step.ParentLink;
import io.scheduleddb.api.step.StepList;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/// A [StepService] for a key that is restricted to some jobs. A snapshot comes from a restricted
/// service, and a token authorizes reading its own children.
record BoundStepService(BoundJobs jobs, StepService all) implements StepService {
  @Override
  public StepList steps(ExecutionService.Snapshot execution) {
    StepList list = all.steps(execution);
    Map<String, List<ChildResult>> failures = new HashMap<>(list.failures());
    failures.replaceAll(
        (_, children) -> children.stream().filter(child -> covers(child.id())).toList());
    return new StepList(list.restarts(), list.steps(), list.values(), failures);
  }

  @Override
  public Reply.ChildrenCreated createChildren(
      String token,
      NamespaceName namespace,
      String group,
      SequencedMap<String, JobDraft> drafts,
      KeyBinding caller) {
    jobs.requireEach(List.copyOf(drafts.values()));
    return all.createChildren(token, namespace, group, drafts, jobs.binding());
  }

  @Override
  public JobService.Page<ChildResult> children(
      String token, String group, String after, int limit) {
    return all.children(token, group, after, limit);
  }

  @Override
  public Event sendEvent(
      JobId id,
      @Nullable Instant due,
      String name,
      String value,
      @Nullable String eventId,
      Precondition expected) {
    return all.sendEvent(id, due, name, value, eventId, jobs.require(id, expected));
  }

  @Override
  public @Nullable Instant startedAt(long job, Instant due) {
    return all.startedAt(job, due);
  }

  @Override
  public @Nullable String childKey(Job job) {
    return all.childKey(job);
  }

  @Override
  public List<Resumable> resumableExecutions(Job job) {
    return all.resumableExecutions(job);
  }

  @Override
  public @Nullable Execution failureWithSteps(Job job, @Nullable String payload) {
    return all.failureWithSteps(job, payload);
  }

  @Override
  public boolean losesSteps(ExecutionService.Snapshot execution) {
    return all.losesSteps(execution);
  }

  @Override
  public boolean mayStoreFirstStep(Job job) {
    return all.mayStoreFirstStep(job);
  }

  @Override
  public boolean hasFailedChildren(ExecutionService.Snapshot execution) {
    return all.hasFailedChildren(execution);
  }

  @Override
  public boolean hasFailed(ParentLink parent) {
    return all.hasFailed(parent) && covers(parent.id());
  }

  private boolean covers(JobId id) {
    return !jobs.binding().isBound() || jobs.covers(id);
  }
}
