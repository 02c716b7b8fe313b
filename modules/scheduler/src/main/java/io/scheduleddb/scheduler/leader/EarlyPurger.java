package io.scheduleddb.scheduler.leader;

import io.scheduleddb.api.Event;
import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.HistoryCommand;
import io.scheduleddb.api.log.Replicator;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.namespace.Namespace;
import io.scheduleddb.api.store.EarlyPurgeStore;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.scheduler.config.EarlyPurge;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// Purges the oldest history of successful executions in two cases: while a voter's disk is under
/// pressure, starting with the largest namespace, and while a namespace is close to its byte quota.
/// Runs on the dispatcher's thread while this node leads.
///
/// No index orders history by namespace and age. Instead, each namespace has its own cursor into
/// the history of all namespaces, and each step scans a bounded window from there. The purge
/// command lists the executions to remove, so the work of applying it is bounded, too.
public final class EarlyPurger {
  /// History is kept for at least this long, so that a client can still read the result of its job.
  public static final Duration MIN_AGE = Duration.ofMinutes(1);

  private static final int WINDOW_EXECUTIONS = 500;
  private static final int MAX_NAMESPACES = 10_000;

  /// The delay after each purge command. It limits purging to 5,000 executions per second, so that
  /// it doesn't remove far too much before the next measurement of disk usage.
  private static final Duration AFTER_COMMAND = Duration.ofMillis(100);

  private static final Duration AFTER_EMPTY_WINDOW = Duration.ofMillis(10);
  private static final Duration IDLE = Duration.ofSeconds(5);
  private static final Duration REPORT_EVERY = Duration.ofMinutes(1);

  /// How often the cursors restart from the beginning, to find executions that couldn't be purged
  /// during the previous scan.
  private static final Duration RESCAN_EVERY = Duration.ofHours(1);

  /// A namespace is purged once it uses this fraction of `max_bytes`.
  private static final double NEAR_QUOTA = 0.9;

  private final EarlyPurge setting;
  private final JobStore.Reader reader;
  private final Replicator replicator;
  private final Map<NamespaceName, HistoryCommand.Recorded> cursors = new HashMap<>();
  private final Set<NamespaceName> exhausted = new HashSet<>();
  private final Map<NamespaceName, Long> unreported = new LinkedHashMap<>();
  private List<NamespaceName> nearQuota = List.of();
  private @Nullable Batch inFlight;
  private Instant stepAt = Instant.MIN;
  private Instant rescanAt = Instant.MIN;
  private Instant reportAt = Instant.MIN;
  private boolean warned;

  private record Batch(
      NamespaceName namespace, HistoryCommand.Recorded last, CompletableFuture<Reply> reply) {}

  public EarlyPurger(EarlyPurge setting, JobStore.Reader reader, Replicator replicator) {
    this.setting = setting;
    this.reader = reader;
    this.replicator = replicator;
  }

  /// Does a bounded amount of work; returns when to call again.
  public Instant step(Instant now) {
    boolean clockMovedBackward = now.plus(IDLE).isBefore(stepAt);
    if (now.isBefore(stepAt) && !clockMovedBackward) {
      return stepAt;
    }
    if (replicator.mayDeliver()) {
      stepAt = now.plus(inFlight == null ? purge(now) : settle(inFlight));
      report(now);
    } else {
      inFlight = null;
      stepAt = now.plus(IDLE);
    }
    return stepAt;
  }

  private Duration settle(Batch batch) {
    if (!batch.reply.isDone()) {
      return AFTER_COMMAND;
    }
    inFlight = null;
    if (batch.reply.isCompletedExceptionally()
        || !(batch.reply.join() instanceof Reply.Purged purged)) {
      // The command failed, for example during a rolling upgrade. Leave the cursor where it is, so
      // that the same window is retried.
      return IDLE;
    }
    cursors.put(batch.namespace, batch.last);
    if (purged.count() > 0) {
      unreported.merge(batch.namespace, (long) purged.count(), Long::sum);
    }
    return Duration.ZERO;
  }

  private Duration purge(Instant now) {
    if (!now.isBefore(rescanAt)) {
      rescanAt = now.plus(RESCAN_EVERY);
      cursors.clear();
    }
    boolean pressure = replicator.isUnderDiskPressure();
    if (!isEnabled()) {
      warnOnce(pressure);
      return IDLE;
    }
    NamespaceName namespace = next(pressure);
    if (namespace == null) {
      exhausted.clear();
      nearQuota = limitedNamespaces();
      return IDLE;
    }
    EarlyPurgeStore.Scan scan =
        reader
            .earlyPurge()
            .scan(namespace, cursors.get(namespace), now.minus(MIN_AGE), WINDOW_EXECUTIONS);
    HistoryCommand.Recorded last = scan.last();
    if (last == null) {
      exhausted.add(namespace);
    } else if (scan.completed().isEmpty()) {
      cursors.put(namespace, last);
    } else {
      Command command = new HistoryCommand.PurgeSuccesses(scan.completed());
      inFlight = new Batch(namespace, last, replicator.submit(command));
      return AFTER_COMMAND;
    }
    return AFTER_EMPTY_WINDOW;
  }

  private boolean isEnabled() {
    return switch (setting) {
      case ON -> true;
      case OFF -> false;
      case AUTO -> reader.earlyPurge().isNewCluster();
    };
  }

  /// Returns the namespace to purge next; null if there is none.
  private @Nullable NamespaceName next(boolean pressure) {
    List<NamespaceName> candidates =
        pressure ? reader.namespaces().largest(null, exhausted.size() + 1) : nearQuota;
    return candidates.stream()
        .filter(each -> !exhausted.contains(each))
        .filter(each -> pressure || isNearQuota(reader.namespaces().namespace(each)))
        .findFirst()
        .orElse(null);
  }

  private List<NamespaceName> limitedNamespaces() {
    return reader.namespaces().namespaces("", MAX_NAMESPACES).stream()
        .filter(this::isNearQuota)
        .map(Namespace::name)
        .toList();
  }

  private boolean isNearQuota(@Nullable Namespace namespace) {
    if (namespace == null || namespace.quota().maxBytes() == 0) {
      return false;
    }
    long bytes = reader.namespaces().usage(namespace.name()).total();
    return bytes >= namespace.quota().maxBytes() * NEAR_QUOTA;
  }

  private void warnOnce(boolean pressure) {
    if (pressure && !warned) {
      Event.of("disk-pressure")
          .warn("a disk is close to its limit; EARLY_HISTORY_PURGE=on would purge old successes");
    }
    warned = pressure;
  }

  private void report(Instant now) {
    if (unreported.isEmpty() || now.isBefore(reportAt)) {
      return;
    }
    reportAt = now.plus(REPORT_EVERY);
    unreported.forEach((namespace, executions) ->
        Event.of("history-purged-early")
            .with("namespace", namespace.value())
            .with("executions", executions)
            .warn("successful history was purged before its retention ended, to free space"));
    unreported.clear();
  }
}
