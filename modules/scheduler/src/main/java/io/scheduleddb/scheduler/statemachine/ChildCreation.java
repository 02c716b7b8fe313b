package io.scheduleddb.scheduler.statemachine;

import static io.scheduleddb.api.delivery.ExecutionState.Untimed.QUEUED;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.Sha256;
import io.scheduleddb.api.access.KeyBinding;
import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobMetadata;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.lease.StoredLease;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.step.ChildCounts;
import io.scheduleddb.api.step.ParentLink;
import io.scheduleddb.api.step.StepLimits;
import io.scheduleddb.api.step.StepNames;
import io.scheduleddb.api.step.StoredStep;
import io.scheduleddb.api.store.StoredSize;
import io.scheduleddb.scheduler.coordination.ExecutionIdFactory;
import io.scheduleddb.scheduler.policy.Overdraft;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.statemachine.core.Leases;
import io.scheduleddb.scheduler.statemachine.core.Refusals;
import io.scheduleddb.scheduler.step.ChildList;
import io.scheduleddb.scheduler.step.ChildRecord;
import io.scheduleddb.scheduler.step.OpenDescendants;
import io.scheduleddb.scheduler.step.StepRecords;
import io.scheduleddb.scheduler.step.StepState;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Creates the children of a leased execution.
final class ChildCreation {
  private ChildCreation() {}

  static Reply create(JobCommand.CreateChildren command, ApplyContext context) {
    StoredLease lease = Leases.open(command.lease(), context);
    if (lease == null) {
      return Refusals.refused(Problem.Kind.LEASE_ENDED, "the lease has ended");
    }
    if (lease.phase().stop() != null) {
      return Refusals.refused(
          Problem.Kind.CONFLICT, "the execution is being cancelled, so it can't create children");
    }
    try {
      return create(command, LeasedSteps.of(lease, context), context);
    } catch (ProblemException refusal) {
      Problem.Code code = refusal.problem().code();
      if ((code == Problem.Code.MAX_JOBS_REACHED
              || code == Problem.Code.MAX_BYTES_REACHED
              || refusal.problem().kind() == Problem.Kind.CAPACITY)
          && context.has(LogFeature.SNOOZE_RELEASES_KEY)) {
        context.putNote(lease.job(), lease.due(), ExecutionNote.CHILDREN_REFUSED, lease.fence());
      }
      return new Reply.Refused(refusal.problem());
    }
  }

  private static Reply create(
      JobCommand.CreateChildren command, LeasedSteps steps, ApplyContext context) {
    StepRecords records = steps.records();
    StoredStep group = steps.step(command.group(), StoredStep.Kind.CHILDREN);
    List<JobId> ids = new ArrayList<>();
    SortedMap<Integer, JobSpec> added = new TreeMap<>();
    for (String key : command.keys()) {
      ChildRecord known = records.child(group, key);
      if (known == null && group.group().sealed()) {
        throw LeasedSteps.conflict(
            "group %s has been awaited, so it can't get the new key \"%s\""
                .formatted(StepNames.quoted(group.name()), key));
      }
      JobId id = known == null ? newId(steps, group, key) : known.id();
      if (known == null) {
        added.put(ids.size(), asChild(command.jobs().get(ids.size()).spec(), id, steps));
      }
      ids.add(id);
    }
    ChildCounts counts = group.group().current().plus(added.size());
    if (!added.isEmpty()) {
      ParentLink own = StepRecords.parentOf(context.notes(), steps.job());
      int depth = own == null ? 1 : own.depth() + 1;
      List<ParentLink.Ancestor> ancestors =
          own != null && context.has(LogFeature.OPEN_DESCENDANTS) ? own.lineage() : List.of();
      KeyBinding caller = Objects.requireNonNullElse(command.caller(), KeyBinding.NONE);
      if (command.caller() != null) {
        ChildKeys.admit(added.values(), steps.job(), caller, context);
      }
      admit(added.values(), depth, ancestors.size(), steps);
      list(added.keySet(), command.keys(), ids, records.children(group), context);
      boolean isHeld = GroupTimeouts.heldSince(records, context) != null;
      added.forEach((index, spec) -> {
        String key = command.keys().get(index);
        Job child = ChildKeys.store(command.jobs().get(index).with(spec), caller, context);
        ParentLink link =
            new ParentLink(
                records.job(),
                steps.job().id(),
                records.due(),
                records.state().generation,
                group.name(),
                key,
                depth,
                context.position().index(),
                ancestors);
        StepRecords.link(context.notes(), child.number(), link);
        OpenDescendants.add(context.notes(), child.number(), link);
        SlotEntry entry = isHeld ? context.entry(child, child.nextDue()) : null;
        if (entry != null && entry.state() == QUEUED) {
          var _ = ChildUpdates.hold(child, link, entry, context);
        }
      });
      Instant latestStart =
          added.entrySet().stream()
              .map(each -> each.getValue().startOf(command.jobs().get(each.getKey()).firstDue()))
              .max(Instant::compareTo)
              .orElseThrow();
      steps.save(group.with(counts).withChildAt(latestStart));
      if (context.has(LogFeature.SNOOZE_RELEASES_KEY)) {
        var parent =
            new ParentLink.Ancestor(
                records.job(), records.due(), records.state().generation, group.name());
        Stream.concat(ancestors.stream(), Stream.of(parent))
            .filter(each -> hasKeyOf(context.writer().job(each.job()), added.values()))
            .forEach(each -> OpenDescendants.shareKey(context.notes(), each));
      }
    }
    return new Reply.ChildrenCreated(ids, new TreeSet<>(added.keySet()), counts.total());
  }

  /// Adds the children at these indexes of a request to their parent's records.
  private static void list(
      Collection<Integer> added,
      List<String> keys,
      List<JobId> ids,
      ChildList children,
      ApplyContext context) {
    boolean keepsOrder = children.keepsOrder();
    int position = children.group().group().current().total();
    for (int index : added) {
      children.put(
          context.notes(),
          keys.get(index),
          ChildRecord.open(ids.get(index), keepsOrder ? ++position : 0));
    }
    if (keepsOrder) {
      children.appendKeys(context.notes(), added.stream().map(keys::get).toList());
    }
  }

  /// Returns whether an ancestor, unless it has been deleted, has the key of one of `children`.
  private static boolean hasKeyOf(@Nullable Job ancestor, Collection<JobSpec> children) {
    QueuePlacement own = ancestor == null ? QueuePlacement.NONE : ancestor.spec().placement();
    String key = own.jobKey();
    return key != null
        && children.stream()
            .map(JobSpec::placement)
            .anyMatch(each -> key.equals(each.jobKey()) && each.name().equals(own.name()));
  }

  /// Checks the limits, and counts the children toward them.
  private static void admit(
      Collection<JobSpec> children, int depth, int ancestors, LeasedSteps steps) {
    StepState state = steps.records().state();
    state.children += children.size();
    state.openChildren += children.size();
    LeasedSteps.checkLimit(depth, StepLimits.MAX_DEPTH, "levels of children");
    LeasedSteps.checkLimit(state.children, StepLimits.MAX_CHILDREN, "children");
    long bytes =
        children.stream()
            .mapToLong(spec -> StoredSize.of(spec) + (1L + ancestors) * LeasedSteps.RECORD_BYTES)
            .sum();
    Overdraft overdraft = state.openChildren == 1 ? Overdraft.ONLY_CHILD : Overdraft.CHILDREN;
    steps.charge(bytes, overdraft);
    LeasedSteps.check(
        NamespaceLimits.rejectionReason(
            steps.job().id().namespace(), children.size(), overdraft, steps.context()));
  }

  /// Derives an ID that is the same if the child is created again after a restore.
  private static JobId newId(LeasedSteps steps, StoredStep group, String key) {
    Job parent = steps.job();
    String identity =
        String.join(
            "\0",
            ExecutionIdFactory.of(parent.id(), steps.lease().due()),
            parent.createdAt().toString(),
            Integer.toString(steps.records().state().restarts),
            group.name(),
            key);
    for (long salt = 0; ; salt += steps.context().position().index()) {
      ByteBuffer hash = ByteBuffer.wrap(Sha256.of(salt + "\0" + identity));
      UUID name = new UUID(hash.getLong(), hash.getLong());
      JobId id = new JobId(parent.id().namespace().qualify(name.toString()));
      if (steps.context().writer().job(id) == null) {
        return id;
      }
    }
  }

  private static JobSpec asChild(JobSpec spec, JobId id, LeasedSteps steps) {
    SortedMap<String, String> labels = new TreeMap<>(spec.labels());
    labels.put(ParentLink.LABEL, ExecutionIdFactory.of(steps.job().id(), steps.lease().due()));
    return new JobSpec(
        id,
        spec.schedule(),
        spec.bounds(),
        spec.policies(),
        spec.target(),
        spec.retry(),
        new JobMetadata(spec.metadata().name(), spec.description(), labels),
        spec.jitter(),
        spec.exclude(),
        spec.placement(),
        spec.notifications());
  }
}
