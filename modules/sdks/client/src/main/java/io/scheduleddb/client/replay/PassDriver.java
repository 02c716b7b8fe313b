package io.scheduleddb.client.replay;

import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Parks the blocked branches, releases those that can continue, and ends the pass when none can.
 * The handler's own thread does that for all, because it is parked whenever another branch exists.
 */
final class PassDriver {
  private static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  private final PassState pass;
  private final PassReports reports;
  private final FinalFailures failures;
  private final Patience patience;

  /** The waits that this lease has sent. */
  private final Set<StepId> begun = new HashSet<>();

  /** When to ask again whether a wait has ended, as a {@link System#nanoTime}. */
  private @Nullable Long checkAt;

  /**
   * How long a branch may stay outside calls while others are blocked. It is either reading, or
   * waiting for a lock that a blocked branch holds.
   *
   * @param brief for a held call, a decision between events, and the beginning of a wait
   * @param full for the end of the pass
   */
  record Patience(Duration brief, Duration full) {
    static final Patience DEFAULT = new Patience(Duration.ofSeconds(1), Duration.ofMinutes(1));
  }

  PassDriver(PassState pass, PassReports reports, FinalFailures failures, Patience patience) {
    this.pass = pass;
    this.reports = reports;
    this.failures = failures;
    this.patience = patience;
  }

  /** Returns once the reason is over, or unwinds the branch if the pass ends first. */
  void block(Branch branch, Branch.Blocker reason) {
    synchronized (pass) {
      if (pass.ending != null) {
        throw pass.unwind(branch);
      }
      branch.blocker = reason;
      branch.blockedAt = System.nanoTime();
      pass.noteActivity();
    }
    park(branch);
    if (pass.locked(() -> branch.isUnwound)) {
      throw pass.unwind(branch);
    }
  }

  /** Waits until a branch is neither blocked nor joining. It keeps an interrupt for later. */
  void park(Branch branch) {
    boolean isRoot = branch.parent == null;
    boolean isInterrupted = false;
    while (true) {
      List<Map<String, Object>> check;
      synchronized (pass) {
        check = isRoot && pass.ending == null ? advance() : null;
        if (check == null && !branch.isParked()) {
          break;
        }
      }
      isInterrupted |= Thread.interrupted();
      if (check != null) {
        send(check);
      } else {
        LockSupport.parkNanos(isRoot ? TICK_NANOS : Long.MAX_VALUE);
      }
    }
    if (isInterrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /** Returns the waits to begin in a request that asks for the ended ones, or null for none. */
  private @Nullable List<Map<String, Object>> advance() {
    List<Branch> branches = pass.branches();
    List<Branch> blocked = branches.stream().filter(each -> each.blocker != null).toList();
    boolean isReading = branches.stream().anyMatch(Branch::isOutsideCalls);
    if (blocked.isEmpty() || release(blocked, isReading)) {
      return null;
    }
    if (branches.stream().anyMatch(Branch::isWorking) || (isReading && !isOverdue(blocked))) {
      // The pause lets waits share a request, or the suspension that is about to follow.
      long pause = isReading ? patience.brief.toNanos() : TICK_NANOS;
      List<Map<String, Object>> fresh =
          takeUnsent(
              blocked.stream()
                  .filter(each -> System.nanoTime() - each.blockedAt >= pause)
                  .toList());
      boolean isDue = checkAt != null && System.nanoTime() - checkAt >= 0;
      return isDue || !fresh.isEmpty() ? fresh : null;
    }
    Ending ending = endingOf(blocked);
    if (ending instanceof Ending.Retry && !pass.host.isStopped()) {
      List<Map<String, Object>> fresh = takeUnsent(blocked);
      if (!fresh.isEmpty()) {
        return fresh;
      }
    }
    pass.end(ending);
    return null;
  }

  private boolean release(List<Branch> blocked, boolean isReading) {
    boolean hasReleased = false;
    for (Branch branch : blocked) {
      // A branch that is still replaying may be on its way to an event that it has consumed.
      boolean mayDecide =
          !isReading || System.nanoTime() - branch.blockedAt >= patience.brief.toNanos();
      boolean isOver =
          switch (Objects.requireNonNull(branch.blocker)) {
            case Branch.Held held -> pass.history.obstacle(held).isEmpty();
            case Branch.Waiting(var _, Choice choice) -> mayDecide && choice.decide();
            case Branch.Waiting waiting -> pass.stored.isDone(waiting.id());
            case Branch.Failed _ -> false;
          };
      if (isOver) {
        branch.blocker = null;
        branch.unpark();
        pass.noteActivity();
        hasReleased = true;
      }
    }
    return hasReleased;
  }

  private boolean isOverdue(List<Branch> blocked) {
    boolean isUrgent =
        blockers(blocked, Branch.Held.class).findAny().isPresent()
            || pass.timeUntilMargin().isNegative();
    return System.nanoTime() - pass.activeAt
        >= (isUrgent ? patience.brief : patience.full).toNanos();
  }

  private Ending endingOf(List<Branch> blocked) {
    Optional<Ending.Retry> retry =
        blockers(blocked, Branch.Failed.class)
            .map(each -> new Ending.Retry(each.step(), each.error()))
            .findFirst()
            .or(() -> pass.failedBranches.stream().flatMap(failures::retryFor).findFirst());
    if (retry.isPresent()) {
      return retry.get();
    }
    List<Branch.Held> held = blockers(blocked, Branch.Held.class).toList();
    if (!held.isEmpty()) {
      return new Ending.Probe(held);
    }
    Duration snooze =
        blockers(blocked, Branch.Waiting.class)
            .flatMap(each ->
                each.pending() instanceof PendingWait.Snooze(Duration delay)
                    ? Stream.of(delay)
                    : Stream.empty())
            .min(Comparator.naturalOrder())
            .orElse(null);
    return new Ending.Suspend(waitsOf(blocked, new HashSet<>()), snooze);
  }

  private static <T> Stream<T> blockers(List<Branch> blocked, Class<T> type) {
    return blocked.stream().map(each -> each.blocker).filter(type::isInstance).map(type::cast);
  }

  private List<Map<String, Object>> takeUnsent(List<Branch> blocked) {
    return waitsOf(blocked, begun);
  }

  /** Returns the waits that aren't in a set, and adds them. Branches can share an event. */
  private static List<Map<String, Object>> waitsOf(List<Branch> blocked, Set<StepId> listed) {
    return blockers(blocked, Branch.Waiting.class)
        .flatMap(each -> each.pending().waits().stream())
        .filter(each -> listed.add(StepId.ofWait(each)))
        .toList();
  }

  private void send(List<Map<String, Object>> waits) {
    long delayMs = reports.beginWaits(waits);
    checkAt = delayMs < 0 ? null : System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(delayMs);
  }
}
