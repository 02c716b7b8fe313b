package io.scheduleddb.scheduler.service;

import static io.scheduleddb.api.delivery.ExecutionState.Untimed.LEASED;

import io.scheduleddb.api.LeaseTokenMask;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.Problem.Reason;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.dependency.DependentRun;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.lease.StoredLease;
import io.scheduleddb.api.log.ManualRunCommand;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.service.StepService.Event;
import io.scheduleddb.api.step.CallConventions;
import io.scheduleddb.api.step.StoredStep;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.scheduler.step.AwaitedWaits;
import io.scheduleddb.scheduler.step.StepRecords;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Sends one event, and finds its execution if the request names only a job.
record EventSender(
    CommandClient commandClient,
    JobId id,
    String name,
    String value,
    @Nullable String eventId,
    Precondition expected) {
  /// The most open executions of a job among which the recipient is searched.
  private static final int MAX_CANDIDATES = 100;

  Event sendTo(Instant execution) {
    List<String> warnings = warnings(execution);
    Reply.EventSent sent =
        commandClient.submit(
            id, expected, new ManualRunCommand.SendEvent(id, execution, name, value, eventId));
    if (sent.applied()) {
      return new Event(true, value, warnings);
    }
    StepRecords records = records(sent.job(), execution);
    String stored =
        records == null || records.state().isCompleted ? null : records.events(name).value(eventId);
    return new Event(false, stored == null ? null : LeaseTokenMask.mask(stored), List.of());
  }

  /// Returns why the handler may never read a new event. It is stored nonetheless, because only the
  /// handler's code decides that.
  private List<String> warnings(Instant due) {
    JobStore.Reader reader = commandClient.reader();
    Job job = reader.job(id);
    SlotEntry entry = job == null ? null : reader.entry(job.number(), due);
    StoredLease lease = entry == null ? null : reader.leases().lease(entry.job(), due);
    if (entry == null || lease == null || entry.state() != LEASED) {
      return List.of();
    }
    if (lease.phase().stop() != null) {
      return List.of(
          "the execution is being cancelled, so its handler may never read the event '%s'"
              .formatted(name));
    }
    StepRecords records = lease.isSuspended() ? records(entry.job(), due) : null;
    // A handler whose events have IDs reads them in a loop.
    return records != null
            && eventId == null
            && !records.hasEventIds()
            && hasStoppedWaiting(records)
        ? List.of(
            "the handler has stopped waiting for the event '%s', and reads it only if it waits for it again"
                .formatted(name))
        : List.of();
  }

  /// Returns whether a decided `waitForAny` has left the last wait open.
  private boolean hasStoppedWaiting(StepRecords records) {
    StoredStep last = records.events(name).last();
    return last != null
        && !last.isDone()
        && CallConventions.isOpenEnded(records.due(), last.until())
        && AwaitedWaits.of(records).stream().noneMatch(wait -> wait.name().equals(last.name()));
  }

  /// Follows the execution if it is postponed, triggered or unblocked during the request.
  Event sendToJob() {
    commandClient.catchUp(Consistency.LINEARIZABLE);
    Instant execution = recipient();
    for (int tries = 0; tries < ReplicatedJobService.MAX_TRIES; tries++) {
      try {
        return sendTo(execution);
      } catch (ProblemException refusal) {
        Problem problem = refusal.problem();
        boolean isMissing = problem.kind() == Problem.Kind.NOT_FOUND && problem.code() == null;
        if (!isMissing && problem.reason() == null) {
          throw refusal;
        }
        Instant current = recipient();
        if (current.equals(execution)) {
          // Before log format 21, a job that waits for predecessors keeps no events.
          throw isMissing ? withoutExecution(Reason.NOT_YET) : refusal;
        }
        execution = current;
      }
    }
    throw new ProblemException(
        Problem.Kind.UNAVAILABLE,
        "job \"%s\" kept changing concurrently and got no event; retry the request".formatted(id));
  }

  /// Returns the scheduled time of a one-time job's open execution, or else of its next or last
  /// one.
  private Instant recipient() {
    Job job = commandClient.job(id);
    if (job.spec().schedule().recurring()) {
      throw ambiguous("is recurring");
    }
    JobStore.Reader reader = commandClient.reader();
    List<Instant> open = reader.entries(job.number()).stream().map(SlotEntry::due).toList();
    if (!open.isEmpty()) {
      return open.size() == 1 ? open.getFirst() : onlyWithName(job, open);
    }
    if (!job.status().isFinal() && job.nextDue() != null) {
      return job.nextDue();
    }
    if (!job.status().isFinal() && job.spec().schedule() instanceof Schedule.After) {
      return DependentRun.ONCE;
    }
    return reader.executions(job.number(), null, 1).stream()
        .map(Execution::due)
        .findFirst()
        .orElseThrow(
            () -> withoutExecution(job.status().isFinal() ? Reason.TOO_LATE : Reason.NOT_YET));
  }

  /// Returns the only execution that has waited for the event or received it. A repeated request
  /// thus reaches the same one.
  private Instant onlyWithName(Job job, List<Instant> open) {
    List<Instant> candidates =
        open.size() > MAX_CANDIDATES
            ? open
            : open.stream()
                .filter(due -> {
                  StepRecords records = records(job.number(), due);
                  return records != null && records.step(name) != null;
                })
                .toList();
    if (candidates.size() != 1) {
      throw ambiguous("has " + open.size() + " open executions");
    }
    return candidates.getFirst();
  }

  private ProblemException ambiguous(String why) {
    return new ProblemException(
        Reason.WRONG_RECIPIENT,
        "job \"%s\" %s; send the event to one execution, by its scheduled_at or execution_id"
            .formatted(id, why));
  }

  private ProblemException withoutExecution(Reason reason) {
    return new ProblemException(
        reason, "job \"%s\" has no execution that can receive an event".formatted(id));
  }

  private @Nullable StepRecords records(long job, Instant due) {
    return StepRecords.of(commandClient.reader().notes(), job, due);
  }
}
