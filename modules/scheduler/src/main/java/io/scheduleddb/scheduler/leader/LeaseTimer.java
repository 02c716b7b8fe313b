package io.scheduleddb.scheduler.leader;

import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.lease.LeaseId;
import io.scheduleddb.api.lease.StoredLease;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.LeaseCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.step.WaitDeadline;
import io.scheduleddb.api.store.Front;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.telemetry.AttemptTrace;
import io.scheduleddb.scheduler.coordination.DeliveryFence;
import io.scheduleddb.scheduler.coordination.Inbox;
import io.scheduleddb.scheduler.coordination.WorkerPolls;
import io.scheduleddb.scheduler.policy.LeaseRetryRules;
import io.scheduleddb.scheduler.policy.RetryRules;
import io.scheduleddb.scheduler.tracing.AttemptTraces;
import io.scheduleddb.scheduler.tracing.LeaseSpans;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Expires leases, waits, and the executions that have waited too long for a worker.
///
/// The deadlines are kept only in the store. This class remembers the earliest one, and reads the
/// store again at that time.
///
/// No lease may expire because the cluster was unavailable. So a lease expires only after this
/// leader has been able to take reports for a whole `heartbeat_timeout`. An overdue lease is
/// extended until then instead, which also keeps it from hiding other leases from this timer.
///
/// Commands are never resent, because an outage may have begun since they were computed. If the log
/// doesn't apply one in time, that counts as an outage, and the timer decides again.
public final class LeaseTimer implements LeaderTask {
  private static final int BATCH_SIZE = 256;

  /// How soon to check again while the log hasn't applied the last commands.
  private static final Duration APPLY_POLL = Duration.ofMillis(50);

  /// The time to report after an outage, for a lease without a `heartbeat_timeout`.
  private static final Duration DEFAULT_GRACE = Duration.ofMinutes(1);

  /// A step that is this late shows that the process or its machine was suspended. An outage can
  /// stay unnoticed for this long, plus the watch interval and the fence window.
  private static final Duration SUSPENSION = Duration.ofMillis(1_500);

  /// A command that takes this long shows that the log was unavailable.
  private static final Duration STALL = Duration.ofSeconds(3);

  /// The timer notices an outage only in a step, so it also runs before a deadline: each after this
  /// fraction of the remaining time, but no sooner than [#MIN_WATCH_INTERVAL].
  private static final int WATCH_DIVISOR = 32;

  private static final Duration MIN_WATCH_INTERVAL = Duration.ofSeconds(1);

  private final JobStore.Reader reader;
  private final CommandSender commandSender;
  private final DeliveryFence fence;
  private final LeaseRetryRules retries;
  private final WorkerPolls polls;
  private final AttemptTraces traces;

  /// When the command for each overdue lease was sent.
  private final Map<Overdue, Instant> sent = new HashMap<>();

  /// The reply to the last `ExpireWaiting`. More than one at a time would fill the log ahead of
  /// other writes.
  private CompletableFuture<?> expiry = CompletableFuture.completedFuture(null);

  private long term;
  private Instant availableSince = Instant.MIN;
  private Instant next = Instant.MIN;

  /// When the timer asked for its next step; null if it had no deadline.
  private @Nullable Instant expectedStep;

  /// Whether the fence was closed in the last step. It may have opened only just before this one.
  private boolean wasClosed;

  private record Overdue(LeaseId lease, Instant expiresAt) {
    Overdue(StoredLease lease) {
      this(lease.id(), lease.timing().expiresAt());
    }
  }

  public LeaseTimer(LeaderContext context, RetryRules retries, WorkerPolls polls) {
    this.reader = context.reader();
    this.commandSender = context.commandSender();
    this.fence = context.fence();
    this.traces = context.traces();
    this.retries = new LeaseRetryRules(retries);
    this.polls = polls;
  }

  @Override
  public void lead(Inbox.Message.Leading epoch, Instant now) {
    sent.clear();
    expiry = CompletableFuture.completedFuture(null);
    term = epoch.term();
    // The takeover counts as an outage.
    expectedStep = Instant.MIN;
    next = now;
  }

  @Override
  public void begin(Instant now) {
    next = now;
  }

  @Override
  public void receive(Inbox.Message.ForTasks message, Instant now) {
    if (message instanceof Inbox.Message.WorkerActive active) {
      polls.note(active, now);
    } else if (message instanceof Inbox.Message.LeaseDeadline(Instant at, Instant loggedAt)) {
      next = at.isBefore(next) ? at : next;
      // The timer may have had no step while the entry waited for the log. Without an earlier
      // deadline, it didn't watch the fence either, so even a short delay may be the end of a long
      // outage. Assuming so extends no older lease, because there is none.
      Duration tolerated = expectedStep == null ? MIN_WATCH_INTERVAL : STALL;
      if (now.isAfter(loggedAt.plus(tolerated))) {
        availableSince = now;
      }
    }
  }

  @Override
  public @Nullable Instant step(Instant now) {
    boolean stalled = expectedStep != null && now.isAfter(expectedStep.plus(SUSPENSION));
    boolean closed = !next.equals(Instant.MAX) && !fence.isOpen(term);
    if (stalled || closed || wasClosed) {
      availableSince = now;
    }
    wasClosed = closed;
    if (!now.isBefore(next)) {
      Instant leases = expireLeases(now);
      Instant waiting = expireWaiting(now);
      next = leases.isBefore(waiting) ? leases : waiting;
    }
    expectedStep = next.equals(Instant.MAX) ? null : nextStep(now);
    return expectedStep;
  }

  /// Ends waits, but no lease: its holder may still be looking for the new leader.
  @Override
  public @Nullable Instant stepDuringTakeover(Instant now) {
    availableSince = now;
    if (!now.isBefore(next)) {
      next = expireWaiting(now);
    }
    return next.equals(Instant.MAX) ? null : next;
  }

  private Instant nextStep(Instant now) {
    long share = Duration.between(now, next).toMillis() / WATCH_DIVISOR;
    Instant watch = now.plusMillis(Math.max(MIN_WATCH_INTERVAL.toMillis(), share));
    return watch.isBefore(next) ? watch : next;
  }

  @Override
  public boolean runsWhilePaused() {
    return true;
  }

  private Instant expireLeases(Instant now) {
    List<StoredLease> first = reader.leases().expiring(1);
    Instant earliest = first.isEmpty() ? Instant.MAX : first.getFirst().timing().expiresAt();
    if (earliest.isAfter(now)) {
      sent.clear();
      return earliest;
    }
    List<StoredLease> overdue =
        Front.upTo(now, BATCH_SIZE).readInTurn(reader.leases()::expiring, StoredLease::job);
    sent.keySet().retainAll(overdue.stream().map(Overdue::new).collect(Collectors.toSet()));
    if (sent.values().removeIf(at -> Duration.between(at, now).abs().compareTo(STALL) > 0)) {
      availableSince = now;
    }
    for (StoredLease lease : overdue) {
      Command command = sent.containsKey(new Overdue(lease)) ? null : command(lease, now);
      if (command != null) {
        sent.put(new Overdue(lease), now);
        send(command, lease, now);
      }
    }
    return now.plus(APPLY_POLL);
  }

  private void send(Command command, StoredLease lease, Instant now) {
    Job job =
        command instanceof LeaseCommand.ExpireLease && traces.tracing().isOn()
            ? reader.job(lease.job())
            : null;
    LeaseSpans spans = job == null ? null : traces.spans(job, lease.id());
    if (spans == null) {
      commandSender.sendOnce(command);
      return;
    }
    var _ =
        commandSender
            .submit(command)
            .thenAccept(reply -> {
              if (reply instanceof Reply.Done) {
                spans.record(AttemptTrace.LeaseEnd.EXPIRED, null, now);
              }
            });
  }

  /// Returns the command for an overdue lease, or null if the lease has just ended.
  private @Nullable Command command(StoredLease lease, Instant now) {
    Duration grace =
        Objects.requireNonNullElse(lease.timing().terms().heartbeatTimeout(), DEFAULT_GRACE);
    Instant graceEnd = availableSince.plus(grace).truncatedTo(ChronoUnit.MILLIS);
    // A lease that began under this leader, after it became available, has had its full time.
    if (now.isBefore(graceEnd)
        && lease.timing().leasedAt().isBefore(availableSince.truncatedTo(ChronoUnit.MILLIS))) {
      return new LeaseCommand.ExtendLease(lease.id(), graceEnd);
    }
    Job job = reader.job(lease.job());
    SlotEntry entry = reader.openExecutions().entry(lease.job(), lease.due());
    return job == null || entry == null
        ? null
        : new LeaseCommand.ExpireLease(
            lease.id(),
            lease.timing().expiresAt(),
            term,
            now,
            retries.expired(job.spec(), entry, now),
            traces.id(job, lease.due(), lease.attempt()));
  }

  private Instant expireWaiting(Instant now) {
    Instant earliest =
        Stream.concat(
                reader.leases().ticketDeadlines(1).stream()
                    .map(ticket -> Objects.requireNonNull(ticket.deadline())),
                reader.leases().waitDeadlines(1).stream().map(WaitDeadline::at))
            .min(Instant::compareTo)
            .orElse(Instant.MAX);
    if (earliest.isAfter(now)) {
      return earliest;
    }
    if (!expiry.isDone()) {
      return now.plus(APPLY_POLL);
    }
    List<QueueTicket> overdue =
        Front.upTo(now, BATCH_SIZE).readInTurn(reader.leases()::ticketDeadlines, QueueTicket::job);
    // The command has no effect if the log's time is still before the deadline, so it is repeated.
    expiry =
        commandSender.submit(
            new LeaseCommand.ExpireWaiting(
                new AbsentWorkers(polls, reader).among(overdue, availableSince, now)));
    return now.plus(APPLY_POLL);
  }
}
