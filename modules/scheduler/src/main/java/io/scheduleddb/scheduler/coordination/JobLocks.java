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

/// Tracks which occurrences have an attempt in flight, and which jobs must not start another.
///
/// After the API responds with `cancelled`, no call of the job may start. After a replacement, no
/// call may start with the old spec. But the dispatcher could start a call after the command is
/// proposed and before it is applied. So before the command is logged, the leader locks the job and
/// writes the attempts in flight into the command. It does both atomically, so every attempt is
/// either listed in the command or prevented from starting. The dispatcher releases the lock after
/// it has seen the command's effects.
///
/// One monitor guards all state, and is held only for a few map operations. The proposer's thread
/// locks jobs, the dispatcher's thread starts and ends attempts, and any thread may query.
public final class JobLocks {
  /// The key under which a lock on all jobs is stored.
  private static final Object ALL_JOBS = new Object();

  /// The holders of the lock on a job (by ID) or a queue (by name). Holders are compared by
  /// identity, because a command can be released twice: once when it is abandoned, and again if it
  /// turns out to be applied anyway. The second release must not free the lock of another, equal
  /// command.
  private final Map<Object, Set<Object>> held = new HashMap<>();

  private final Map<JobId, List<Instant>> inFlight = new HashMap<>();

  /// The latest planned start time of any attempt that was started.
  private Instant startedUntil = Instant.EPOCH;

  /// Returns whether a command needs a lock from the time that it is proposed until it is applied.
  public static boolean takes(Command command) {
    return subject(command) != null;
  }

  /// Takes the lock that a command needs. Returns the command with the attempts in flight filled
  /// in.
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
      case Command.CalendarChecked(long index, Command inner) ->
          new Command.CalendarChecked(index, withInFlight(inner));
      case Command.Audited(AuditedRequest request, Command inner) ->
          new Command.Audited(request, withInFlight(inner));
      case Command.Conditional(JobId id, Precondition expected, Command.Client inner) ->
          new Command.Conditional(id, expected, clientWithInFlight(inner));
      case Command.Client client -> clientWithInFlight(client);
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

  private Command.Client clientWithInFlight(Command.Client command) {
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
      case Command.CalendarChecked checked -> subject(checked.command());
      case Command.Audited audited -> subject(audited.command());
      default -> null;
    };
  }

  private List<Instant> inFlight(JobId id) {
    return List.copyOf(inFlight.getOrDefault(id, List.of()));
  }

  /// Locks a job or queue for `holder`.
  public synchronized void hold(Object id, Object holder) {
    held.computeIfAbsent(id, _ -> Collections.newSetFromMap(new IdentityHashMap<>())).add(holder);
  }

  /// Releases the lock that `command` took. Does nothing if the command no longer holds the lock.
  public void release(Command command) {
    Object id = subject(command);
    if (id != null) {
      release(id, command);
    }
  }

  /// Releases the lock that `holder` took. Does nothing if `holder` no longer holds the lock.
  public synchronized void release(Object id, Object holder) {
    held.computeIfPresent(
        id,
        (_, holders) -> {
          holders.remove(holder);
          return holders.isEmpty() ? null : holders;
        });
  }

  /// Returns whether a job is locked.
  public synchronized boolean isHeld(JobId id) {
    return held.containsKey(id);
  }

  /// Notes the planned start time of an attempt. Must be called before [#start].
  public synchronized void aboutToStart(Instant at) {
    startedUntil = at.isAfter(startedUntil) ? at : startedUntil;
  }

  /// Marks an attempt as in flight. Returns false, and does nothing, if the job or its queue is
  /// locked.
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

  /// Returns whether an attempt of another occurrence of the job is in flight.
  public synchronized boolean hasOtherInFlight(JobId id, Instant due) {
    return inFlight.getOrDefault(id, List.of()).stream().anyMatch(other -> !other.equals(due));
  }

  /// Forgets all locks and attempts when the leadership changes.
  public synchronized void clear() {
    held.clear();
    inFlight.clear();
  }
}
