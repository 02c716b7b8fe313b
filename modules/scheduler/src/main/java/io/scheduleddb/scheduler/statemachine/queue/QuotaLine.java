package io.scheduleddb.scheduler.statemachine.queue;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.lease.LeaseLimits;
import io.scheduleddb.api.lease.QuotaWait;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.api.namespace.Quota;
import io.scheduleddb.api.store.LeaseStore;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/// Lets the queues of a namespace take turns while its quota limits their leases.
///
/// A queue joins the line when the quota denies one of its polls, so only queues with an idle
/// worker are in it. It leaves when it gets leases. Free capacity is reserved for the queues at the
/// front ([LeaseLimits.Share]). A worker may have gone, so a reservation expires, and is then
/// offered to twice as many queues.
public final class QuotaLine {
  private static final Duration RESERVATION = Duration.ofMillis(500);

  private QuotaLine() {}

  /// Called for a poll, with the limits from before it took `leases`.
  public static void polled(LeaseLimits limits, int leases, ApplyContext context) {
    LeaseLimits.Share share = limits.namespace();
    List<QuotaWait> line = share.line();
    if (leases > 0 && share.position() < line.size()) {
      context.turns().remove(line.get(share.position()));
    } else if (limits.joinsLine(context.now()) && context.has(LogFeature.QUEUES_TAKE_TURNS)) {
      context
          .turns()
          .put(
              new QuotaWait(share.queue(), line.isEmpty() ? 0 : line.getLast().number() + 1, null));
    }
  }

  /// Reserves the free capacity of a namespace, and returns the queues whose pollers may need to
  /// act.
  public static List<String> advance(NamespaceName namespace, Quota quota, ApplyContext context) {
    LeaseStore.Writer leases = context.writer().leases();
    Instant now = context.now();
    LeaseLimits.Share share = leases.limits(namespace.qualify(""), quota).namespace();
    List<String> affected = new ArrayList<>();
    long offers = share.free(now);
    boolean hasCapacity = offers > 0;
    for (QuotaWait wait : share.line()) {
      Instant offeredAt = wait.offeredAt();
      if (offers <= 0 && offeredAt == null) {
        // The first queue that keeps waiting sets the timer for the namespace's rate limit.
        if (share.rate() != null && share.room() > 0 && !hasCapacity) {
          context.proceedAt(wait.queue(), share.rate().opensAt());
        }
        break;
      }
      affected.add(wait.queue());
      if (leases.firstReady(wait.queue()) == null
          || leases.limits(wait.queue(), Quota.NONE).allowedByQueue(now) == 0) {
        context.turns().remove(wait);
      } else if (!hasCapacity) {
        context.turns().put(new QuotaWait(wait.queue(), wait.number(), null));
      } else if (offeredAt != null && !offeredAt.plus(RESERVATION).isAfter(now)) {
        context.turns().remove(wait);
        offers = Math.max(0, offers) + 2;
      } else {
        Instant since = Objects.requireNonNullElse(offeredAt, now);
        context.turns().put(new QuotaWait(wait.queue(), wait.number(), since));
        context.proceedAt(wait.queue(), since.plus(RESERVATION));
        offers--;
      }
    }
    return affected;
  }

  /// Called when a quota changes. The pollers of the waiting queues join again if they have to.
  public static void clear(NamespaceName namespace, ApplyContext context) {
    for (QuotaWait wait : context.turns().line(namespace)) {
      context.turns().remove(wait);
      context.offer(wait.queue());
    }
  }
}
