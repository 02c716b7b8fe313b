package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.CallSender;
import io.scheduleddb.api.delivery.Notification;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobFilter;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobNotifications;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.HistoryCommand;
import io.scheduleddb.api.log.LogEntry;
import io.scheduleddb.api.log.NamespaceCommand;
import io.scheduleddb.api.log.NotificationCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.namespace.Quota;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.testkit.simulation.SimulatedCluster;
import io.scheduleddb.testkit.simulation.SimulatedNode;
import io.scheduleddb.testkit.simulation.SimulationObserver;
import io.scheduleddb.testkit.simulation.SimulationTrace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Observes a history with one namespace that has quotas, and passes its events to [QuotasHold],
/// [CallQuotasHold] and [OverflowIsBounded]. It also checks that no notification is lost because of
/// a quota.
public final class QuotaRecorder implements SimulationObserver {
  private static final Pattern DIGEST = Pattern.compile("\"count\":(\\d+)");

  private final SimulatedCluster cluster;
  private final SimulationTrace trace;
  private final QuotasHold stored;
  private final CallQuotasHold calls;
  private final CallQuotasHold overflowCalls;
  private final OverflowIsBounded overflow = new OverflowIsBounded();
  private long newest = -1;
  private final Set<String> received = new HashSet<>();

  /// The jobs that early purging could still remove, by number.
  private final Map<Long, Job> unpurged = new HashMap<>();

  private final List<Job> purged = new ArrayList<>();
  private long notified;
  private boolean deleted;

  /// @param callLimits the namespace's limits for calls, which never change
  public QuotaRecorder(
      SimulatedCluster cluster, SimulationTrace trace, NamespaceName name, Quota callLimits) {
    this.cluster = cluster;
    this.trace = trace;
    this.stored = new QuotasHold(name);
    this.calls = new CallQuotasHold(callLimits);
    this.overflowCalls = new CallQuotasHold(callLimits);
  }

  @Override
  public void applied(SimulatedNode node, LogEntry entry, List<Reply> replies) {
    if (entry.position().index() <= newest) {
      return;
    }
    newest = entry.position().index();
    for (int i = 0; i < replies.size(); i++) {
      Command command = entry.commands().get(i);
      Reply reply = replies.get(i);
      trace.note(cluster.now(), node, entry.position(), command, reply);
      stored.observe(command, reply, entry.time());
      overflow.observe(command, reply, node.reader());
      followPurging(node, command, reply);
      deleted |= command instanceof NamespaceCommand.DeleteNamespace;
    }
  }

  /// Tracks early purging, which removes the completed jobs of a namespace that is close to
  /// `max_bytes`. The purge command identifies jobs by number, so this method remembers the numbers
  /// of new jobs.
  private void followPurging(SimulatedNode node, Command command, Reply reply) {
    if (reply instanceof Reply.Stored(Job job, boolean isNew, _) && isNew) {
      unpurged.put(job.number(), job);
    } else if (command instanceof NotificationCommand.SendNotifications send
        && reply instanceof Reply.Done) {
      send.jobs().stream()
          .map(create -> node.reader().job(create.spec().id()))
          .filter(Objects::nonNull)
          .forEach(job -> unpurged.put(job.number(), job));
    } else if (command instanceof HistoryCommand.PurgeSuccesses purge) {
      for (HistoryCommand.Recorded execution : purge.executions()) {
        Job job = unpurged.remove(execution.job());
        if (job != null) {
          purged.add(job);
          stored.purged(job.id());
        }
      }
    }
  }

  @Override
  public void caughtUp(SimulatedNode node) {
    stored.checkDeleted(node.reader());
  }

  /// Checks a call that starts, unless the namespace has been deleted. After a deletion, the
  /// namespace's calls in flight no longer count toward its quotas.
  @Override
  public void started(SimulatedNode node, CallSender.Delivery delivery) {
    if (!deleted) {
      limits(delivery).start(leader(node, delivery), node.clock());
    }
  }

  /// Records the arrival of a call whose receiver responds after `duration`.
  public void arrived(SimulatedNode node, CallSender.Delivery delivery, Duration duration) {
    String body = String.valueOf(delivery.target().payload());
    if (delivery.job().name().startsWith("notice-")
        && received.add(delivery.job() + " " + delivery.due() + body)) {
      Matcher digest = DIGEST.matcher(body);
      notified += digest.find() ? Long.parseLong(digest.group(1)) : 1;
    }
    if (!deleted) {
      limits(delivery).occupy(leader(node, delivery), cluster.now(), cluster.now().plus(duration));
    }
  }

  /// Overflow jobs share the separate allowance of failure notifications, which this history lacks.
  private CallQuotasHold limits(CallSender.Delivery delivery) {
    JobId job = delivery.job();
    return Notification.overflowJobs(job.namespace()).contains(job) ? overflowCalls : calls;
  }

  private String leader(SimulatedNode node, CallSender.Delivery delivery) {
    return node.id() + " " + cluster.committed().get((int) delivery.fence()).position().term();
  }

  @Override
  public void happened(SimulatedNode node, String what) {
    trace.note(cluster.now(), node, what);
    if (what.equals(EventRecorder.CALLS_ABORTED)) {
      calls.aborted();
      overflowCalls.aborted();
    }
  }

  /// Checks, once the cluster is idle, that each completed job with `on_success` was reported once.
  public void end(JobStore.Reader reader) {
    stored.check(reader.notifications().recipients(1).isEmpty(), "notifications are still held");
    long completed =
        Stream.concat(
                purged.stream(),
                reader.jobs(JobFilter.ALL, 0, Integer.MAX_VALUE).stream()
                    .filter(job -> job.status() == JobStatus.COMPLETED))
            .filter(job -> !job.spec().notifications().equals(JobNotifications.SILENT))
            .count();
    stored.check(
        deleted || notified == completed, "notifications lost or repeated", notified, completed);
  }
}
