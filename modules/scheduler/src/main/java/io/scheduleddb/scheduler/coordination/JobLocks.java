package io.scheduleddb.scheduler.coordination;

import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.CommandLock;
import io.scheduleddb.api.log.InFlightView;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Tracks which jobs must not start a call.
///
/// After the API responds with `cancelled`, no call of the job may start. After a replacement, no
/// call may start with the old spec. But the dispatcher could start a call after the command is
/// proposed and before it is applied. So before the command is logged, the leader locks the job and
/// writes the attempts in flight into the command. It does both atomically, so every attempt is
/// either listed in the command or prevented from starting. The dispatcher releases the lock after
/// it has seen the command's effects.
///
/// One monitor guards all state, and is held only for a few map operations. The proposer's thread
/// locks jobs, the dispatcher's thread starts calls, and any thread may query.
public final class JobLocks {
  /// The key under which a lock on all jobs is stored.
  private static final Object ALL_JOBS = new Object();

  /// The holders of the lock on a job (by ID) or a queue (by name). Holders are compared by
  /// identity, because a command can be released twice: once when it is abandoned, and again if it
  /// turns out to be applied anyway. The second release must not free the lock of another, equal
  /// command.
  private final Map<Object, Set<Object>> held = new HashMap<>();

  private final InFlightCalls calls = new InFlightCalls();

  public InFlightCalls calls() {
    return calls;
  }

  /// Used only while the monitor is held.
  private final InFlightView view =
      new InFlightView() {
        @Override
        public List<Instant> of(JobId id) {
          return calls.dues(id);
        }

        @Override
        public @Nullable Instant startedUntil() {
          return calls.startedUntil();
        }
      };

  /// Returns whether a command needs a lock from the time that it is proposed until it is applied.
  public static boolean takes(Command command) {
    return command.lock() != null;
  }

  /// Takes the lock that a command needs. Returns the command with the attempts in flight filled
  /// in.
  public synchronized Command prepare(Command command) {
    Object id = subject(command);
    if (id == null) {
      return command;
    }
    Command prepared = command.withInFlight(view);
    hold(id, prepared);
    return prepared;
  }

  /// Returns the command with the attempts in flight filled in, without taking its lock.
  public synchronized Command withInFlight(Command command) {
    return command.withInFlight(view);
  }

  private static @Nullable Object subject(Command command) {
    return switch (command.lock()) {
      case null -> null;
      case CommandLock.OfJob(JobId id) -> id;
      case CommandLock.OfQueue(String name) -> name;
      case CommandLock.OfAllJobs _ -> ALL_JOBS;
    };
  }

  /// Locks a job or queue for `holder`.
  public synchronized void hold(Object id, Object holder) {
    held.computeIfAbsent(id, _ -> Collections.newSetFromMap(new IdentityHashMap<>())).add(holder);
  }

  /// Releases the lock that `command` took. Does nothing if the command no longer holds the lock.
  public void unlock(Command command) {
    Object id = subject(command);
    if (id != null) {
      unlock(id, command);
    }
  }

  /// Releases the lock that `holder` took. Does nothing if `holder` no longer holds the lock.
  public synchronized void unlock(Object id, Object holder) {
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

  /// Marks an attempt as in flight. Returns false, and does nothing, if the job or its queue is
  /// locked.
  public synchronized boolean start(JobId id, @Nullable String queue, SlotEntry entry) {
    if (held.containsKey(id) || (queue != null && held.containsKey(queue))) {
      return false;
    }
    if (held.containsKey(ALL_JOBS)) {
      return false;
    }
    calls.start(entry, id);
    return true;
  }

  /// Forgets all locks and attempts when the leadership changes.
  public synchronized void clear() {
    held.clear();
    calls.clear();
  }
}
