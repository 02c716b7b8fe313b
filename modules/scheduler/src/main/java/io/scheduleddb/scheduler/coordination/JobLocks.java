package io.scheduleddb.scheduler.coordination;

import io.scheduleddb.api.audit.AuditedRequest;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.Precondition;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Which occurrences have an attempt on its way, and which jobs must not start another.
///
/// # Why
///
/// Cancel promises: when it answers "cancelled", no delivery starts afterwards; a replacement, that
/// none starts as the old spec had it. Between the moment the leader proposes the cancel and the
/// moment it is applied, the dispatcher could still start one. So the leader, before the command is
/// logged, takes a hold on the job, and writes into the command what is on its way at that moment;
/// both under one lock, so that a start is either seen or prevented. The dispatcher gives the hold
/// back when it has seen what the command did.
///
/// # Locks
///
/// One, held for a few map operations. The proposer's thread takes holds, the dispatcher's thread
/// starts and ends, any thread may ask.
public final class JobLocks {
  /// The subject of a lock on all jobs.
  private static final Object ALL_JOBS = new Object();

  /// Who holds a job (by its id) or a queue (by its name, a string): each hold belongs to the very
  /// object that took it, so that one that is settled twice (given up, and applied after all)
  /// doesn't give back the hold of another.
  private final Map<Object, Set<Object>> held = new HashMap<>();

  private final Map<JobId, List<Instant>> inFlight = new HashMap<>();

  /// The latest planned start time of any attempt that was started.
  private Instant startedUntil = Instant.EPOCH;

  /// Whether a command needs a hold while it is under way.
  public static boolean takes(Command command) {
    return subject(command) != null;
  }

  /// Takes the hold that a command needs; returns the command with what is in flight filled in.
  public synchronized Command prepare(Command command) {
    Command prepared = withInFlight(command);
    Object id = subject(prepared);
    if (id != null) {
      hold(id, prepared);
    }
    return prepared;
  }

  private Command withInFlight(Command command) {
    return switch (command) {
      case Command.Reckoned(long index, Command inner) ->
          new Command.Reckoned(index, withInFlight(inner));
      case Command.Audited(AuditedRequest request, Command inner) ->
          new Command.Audited(request, withInFlight(inner));
      case Command.Conditional(JobId id, Precondition expected, Command.Client inner) ->
          new Command.Conditional(id, expected, filled(inner));
      case Command.Client client -> filled(client);
      case Command.ReplaceOccurrences replace ->
          new Command.ReplaceOccurrences(
              replace.id(),
              replace.entry(),
              replace.fence(),
              inFlight(replace.id()),
              replace.reason());
      default -> command;
    };
  }

  private Command.Client filled(Command.Client command) {
    return switch (command) {
      case Command.CancelJob cancel ->
          new Command.CancelJob(
              cancel.id(), cancel.reason(), inFlight(cancel.id()), cancel.passed());
      case Command.PauseJob pause ->
          new Command.PauseJob(pause.id(), pause.reason(), inFlight(pause.id()), pause.pause());
      case Command.TriggerJob trigger ->
          new Command.TriggerJob(
              trigger.id(),
              trigger.at(),
              trigger.overlap(),
              trigger.reason(),
              trigger.key(),
              inFlight(trigger.id()));
      case Command.RetryJob retry ->
          new Command.RetryJob(retry.id(), retry.key(), inFlight(retry.id()));
      case Command.PauseDeliveries pause ->
          new Command.PauseDeliveries(pause.reason(), inFlight.isEmpty() ? null : startedUntil);
      case Command.ReplaceJob replace ->
          new Command.ReplaceJob(
              replace.job(),
              replace.from(),
              inFlight(replace.id()),
              replace.due(),
              replace.missed());
      case Command.RescheduleJob reschedule ->
          new Command.RescheduleJob(
              reschedule.id(),
              reschedule.expected(),
              reschedule.nextDue(),
              inFlight(reschedule.id()));
      default -> command;
    };
  }

  private static @Nullable Object subject(Command command) {
    return switch (command) {
      case Command.CancelJob cancel -> cancel.id();
      case Command.PauseJob pause -> pause.id();
      case Command.DeleteJob delete -> delete.id();
      case Command.ReplaceOccurrences replace -> replace.id();
      case Command.ReplaceJob replace -> replace.id();
      case Command.RescheduleJob reschedule -> reschedule.id();
      case Command.TriggerJob trigger -> trigger.id();
      case Command.RetryJob retry -> retry.id();
      case Command.PauseDeliveries _ -> ALL_JOBS;
      case Command.PauseQueue pause -> pause.paused() ? pause.name() : null;
      case Command.PutQueue put -> put.queue().paused() ? put.queue().name() : null;
      case Command.HoldQueue hold -> hold.queue();
      case Command.Conditional conditional -> subject(conditional.command());
      case Command.Reckoned reckoned -> subject(reckoned.command());
      case Command.Audited audited -> subject(audited.command());
      default -> null;
    };
  }

  private List<Instant> inFlight(JobId id) {
    return List.copyOf(inFlight.getOrDefault(id, List.of()));
  }

  /// Takes a hold for `holder`.
  public synchronized void hold(Object id, Object holder) {
    held.computeIfAbsent(id, _ -> Collections.newSetFromMap(new IdentityHashMap<>())).add(holder);
  }

  /// Gives back the hold that a command took, if it still has it.
  public void release(Command command) {
    Object id = subject(command);
    if (id != null) {
      release(id, command);
    }
  }

  /// Gives back the hold of `holder`, if it still has it.
  public synchronized void release(Object id, Object holder) {
    held.computeIfPresent(
        id,
        (_, holders) -> {
          holders.remove(holder);
          return holders.isEmpty() ? null : holders;
        });
  }

  /// Whether a command that concerns a job is under way.
  public synchronized boolean isHeld(JobId id) {
    return held.containsKey(id);
  }

  /// Notes the planned start time of an attempt. Must be called before [#start].
  public synchronized void aboutToStart(Instant at) {
    startedUntil = at.isAfter(startedUntil) ? at : startedUntil;
  }

  /// Notes that an attempt starts; false, and no note, while the job is held, or its queue.
  public synchronized boolean start(JobId id, @Nullable String queue, Instant due) {
    if (held.containsKey(id) || (queue != null && held.containsKey(queue))) {
      return false;
    }
    if (held.containsKey(ALL_JOBS)) {
      return false;
    }
    inFlight.computeIfAbsent(id, _ -> new ArrayList<>(1)).add(due);
    return true;
  }

  /// Notes that the attempt of an occurrence is settled.
  public synchronized void end(JobId id, Instant due) {
    inFlight.computeIfPresent(
        id,
        (_, dues) -> {
          dues.remove(due);
          return dues.isEmpty() ? null : dues;
        });
  }

  public synchronized boolean isInFlight(JobId id) {
    return inFlight.containsKey(id);
  }

  public synchronized boolean isInFlight(JobId id, Instant due) {
    return inFlight.getOrDefault(id, List.of()).contains(due);
  }

  /// Whether an attempt of another occurrence of the job is on its way.
  public synchronized boolean isInFlightBeside(JobId id, Instant due) {
    return inFlight.getOrDefault(id, List.of()).stream().anyMatch(other -> !other.equals(due));
  }

  /// Forgets everything: this node delivers nothing any more, or starts anew.
  public synchronized void clear() {
    held.clear();
    inFlight.clear();
  }
}
