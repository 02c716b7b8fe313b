package io.scheduleddb.scheduler.statemachine;

import static io.scheduleddb.api.delivery.ExecutionState.Untimed.HELD;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.access.KeyBinding;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Uniqueness;
import io.scheduleddb.api.log.HistoryCommand;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.step.ParentLink;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.statemachine.core.ReadContext;
import io.scheduleddb.scheduler.step.Followers;
import io.scheduleddb.scheduler.step.HolderLink;
import io.scheduleddb.scheduler.step.StepRecords;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Decides whether a child with a unique key takes that key or follows its holder.
///
/// A follower is an ordinary child whose execution stays `HELD`, so whatever lists, counts or
/// cancels children applies to it, and never reaches the holder. [FollowerOutcomes] ends it.
final class ChildKeys {
  /// The followers that a search reads. Beyond them, it finds nothing.
  private static final int MAX_EXAMINED_FOLLOWERS = 64;

  private ChildKeys() {}

  /// Throws if any of the new children may not follow the holder of its key.
  static void admit(
      Collection<JobSpec> children, Job parent, KeyBinding caller, ApplyContext context) {
    LeasedSteps.check(
        UniqueJobs.tooLargeHolders(children, "the children", "send fewer at a time", context));
    Set<Long> waiting = waitingFor(parent, context);
    for (JobSpec child : children) {
      Job holder = UniqueJobs.holder(child, context);
      Problem conflict = holder == null ? null : conflict(holder, caller, waiting, context);
      if (conflict != null) {
        throw new ProblemException(conflict);
      }
    }
  }

  /// Stores a child that has been admitted.
  static Job store(JobCommand.CreateJob create, KeyBinding caller, ApplyContext context) {
    Job holder = UniqueJobs.holder(create.spec(), context);
    Job child =
        holder == null ? NewJobs.store(create, context).job() : NewJobs.storeIdle(create, context);
    if (create.spec().policies().unique() != null) {
      HolderLink.allow(context.notes(), child.number(), caller);
    }
    if (holder != null) {
      follow(child, create.firstDue(), SlotEntry.Cause.SCHEDULE, holder, context);
    }
    return child;
  }

  /// Returns the job that a finished child follows if it is redelivered, or null if it would run.
  /// The job that it followed before may have been repaired, and have freed the key since.
  static @Nullable Job nextHolder(Job job, ReadContext context) {
    if (job.spec().policies().unique() == null
        || StepRecords.parentOf(context.notes(), job) == null) {
      return null;
    }
    Job former = formerHolder(job, context);
    if (former != null
        && former.status() == JobStatus.COMPLETED
        && job.status() != JobStatus.COMPLETED
        && Objects.equals(
            former.spec().policies().uniqueKey(), job.spec().policies().uniqueKey())) {
      return former;
    }
    Job holder = UniqueJobs.holder(job.spec(), context);
    return holder == null || holder.number() == job.number() ? null : holder;
  }

  /// Returns the job that a child has followed, or null. If that one has since become a follower
  /// too, its own holder has done the work.
  private static @Nullable Job formerHolder(Job child, ReadContext context) {
    HolderLink link = HolderLink.of(context.notes(), child);
    for (int hops = 0; link != null && hops < MAX_EXAMINED_FOLLOWERS; hops++) {
      Job job = context.store().job(link.job());
      link = job == null ? null : HolderLink.of(context.notes(), job);
      if (link == null) {
        return job;
      }
    }
    return null;
  }

  /// Returns why the unique key of a job keeps it from being redelivered, or null.
  static @Nullable Problem redeliveryConflict(Job job, ReadContext context) {
    Job holder = nextHolder(job, context);
    return holder == null
        ? UniqueJobs.conflict(job.spec(), context)
        : conflict(
            holder,
            HolderLink.allowed(context.notes(), job.number()),
            waitingFor(job, context),
            context);
  }

  /// Moves followers to the end of a bulk redelivery, so that they don't take their holders' keys.
  static List<HistoryCommand.Recorded> holdersFirst(
      List<HistoryCommand.Recorded> executions, ReadContext context) {
    Map<Boolean, List<HistoryCommand.Recorded>> byRole =
        executions.stream()
            .collect(
                Collectors.partitioningBy(each -> HolderLink.exists(context.notes(), each.job())));
    return Stream.of(false, true)
        .flatMap(follows -> byRole.getOrDefault(follows, List.of()).stream())
        .toList();
  }

  /// Returns whether a child has followed a job that has failed. A bulk redelivery leaves it out,
  /// because the work would be done twice if that job were redelivered later.
  static boolean hasFailedHolder(Job job, ReadContext context) {
    Job holder = formerHolder(job, context);
    return holder != null
        && (holder.status() == JobStatus.FAILED || holder.status() == JobStatus.TIMEOUT);
  }

  /// Gives a redelivered job its key, if it has one. It has no [#nextHolder].
  static void take(Job job, ApplyContext context) {
    UniqueJobs.take(job, context);
    if (HolderLink.of(context.notes(), job) != null) {
      HolderLink.remove(context.notes(), job.number());
    }
  }

  /// Opens the execution of a child as a follower.
  static void follow(
      Job child, Instant due, SlotEntry.Cause cause, Job holder, ApplyContext context) {
    context.executions().open(child, due, cause, HELD);
    link(child, holder, context);
  }

  /// Makes a child whose execution is held follow a job.
  static void link(Job child, Job holder, ApplyContext context) {
    new HolderLink(holder.number(), holder.id(), null).save(context.notes(), child.number());
    new Followers(holder.number()).add(context.notes(), child.number());
    if (FollowerOutcomes.hasFinished(holder, context)) {
      StepOperations.endFollowers(holder, context);
    }
  }

  private static @Nullable Problem conflict(
      Job holder, KeyBinding caller, Set<Long> waiting, ReadContext context) {
    if (!caller.covers(holder.spec())) {
      return Problem.of(Problem.Code.UNIQUE_KEY_HELD, Uniqueness.CONFLICT + "another job");
    }
    return waiting.contains(holder.number()) && !FollowerOutcomes.hasFinished(holder, context)
        ? Problem.of(
            Problem.Code.UNIQUE_KEY_HELD,
            "%sa job that waits for the child, so neither could finish; give the child another key than \"%s\""
                .formatted(Uniqueness.CONFLICT, holder.spec().policies().uniqueKey()))
        : null;
  }

  /// Returns a job and those that wait for it: its ancestors, their followers, and so on.
  private static Set<Long> waitingFor(Job job, ReadContext context) {
    Set<Long> found = new HashSet<>();
    Deque<Job> unread = new ArrayDeque<>(List.of(job));
    int room = MAX_EXAMINED_FOLLOWERS;
    while (!unread.isEmpty()) {
      Job next = unread.remove();
      ParentLink link = StepRecords.parentOf(context.notes(), next);
      List<Long> line = new ArrayList<>(List.of(next.number()));
      if (link != null) {
        link.lineage().forEach(ancestor -> line.add(ancestor.job()));
      }
      for (long number : line) {
        if (found.add(number) && room > 0) {
          List<Long> followers = new Followers(number).first(context.notes(), room);
          room -= followers.size();
          followers.forEach(
              each -> Stream.ofNullable(context.store().job(each)).forEach(unread::add));
        }
      }
    }
    return found;
  }
}
