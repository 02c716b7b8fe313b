package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.delivery.CallSender.Delivery;
import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.log.CalendarCommand;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.ExecutionCommand;
import io.scheduleddb.api.log.HistoryCommand;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.LogEntry;
import io.scheduleddb.api.log.ManualRunCommand;
import io.scheduleddb.api.log.PauseCommand;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.log.SlotCommand;
import io.scheduleddb.testkit.model.FinalJobState;
import io.scheduleddb.testkit.model.JobHistory;
import io.scheduleddb.testkit.model.LoggedCommand;
import io.scheduleddb.testkit.model.NaiveCalendars;
import io.scheduleddb.testkit.model.NotificationLog;
import io.scheduleddb.testkit.model.PurgedSuccesses;
import io.scheduleddb.testkit.model.SeenCall;
import io.scheduleddb.testkit.model.SeenNotification;
import io.scheduleddb.testkit.model.SentNotification;
import io.scheduleddb.testkit.simulation.ExemptionCounts;
import io.scheduleddb.testkit.simulation.SimulatedCluster;
import io.scheduleddb.testkit.simulation.SimulatedNode;
import io.scheduleddb.testkit.simulation.SimulationObserver;
import io.scheduleddb.testkit.simulation.SimulationTrace;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Passes each event to every [Promise], and then records it in the job's history.
public final class EventRecorder implements SimulationObserver {
  /// The event that is reported when a node aborts its calls.
  public static final String CALLS_ABORTED = "aborts its calls";

  /// The maximum duration of a history.
  private static final Duration MAX_DURATION = Duration.ofMinutes(15);

  /// How many of a job's newest executions are checked after each of its commands.
  private static final int NEWEST = 20;

  private final SimulatedCluster cluster;
  private final SimulationTrace trace;
  private final List<Promise> promises;
  private final Instant horizon;
  private final TreeMap<String, JobHistory> histories = new TreeMap<>();
  private final TreeMap<Long, JobHistory> numbers = new TreeMap<>();

  /// For each job id, the histories of all jobs that have had that id, keyed by the log index at
  /// which each job was created.
  private final Map<JobId, NavigableMap<Long, JobHistory>> incarnations = new HashMap<>();

  private final NaiveCalendars calendars = new NaiveCalendars();
  private final NotificationLog notifications = new NotificationLog();
  private final List<LoggedCommand> fresh = new ArrayList<>();
  private final TreeSet<String> recovering = new TreeSet<>();
  private final Map<Long, String> leaders = new HashMap<>();
  private final PurgedSuccesses purged = new PurgedSuccesses(List.of());
  private final List<JobHistory> purging = new ArrayList<>();
  private long newest = -1;

  public EventRecorder(SimulatedCluster cluster, SimulationTrace trace) {
    this.cluster = cluster;
    this.trace = trace;
    this.promises = AllPromises.all();
    this.horizon = cluster.now().plus(MAX_DURATION);
  }

  public List<JobHistory> histories() {
    return List.copyOf(histories.values());
  }

  /// Returns the history of a job, creating it if necessary.
  public JobHistory history(JobId id) {
    return histories.computeIfAbsent(id.value(), _ -> new JobHistory(id, calendars));
  }

  /// Returns the history of the job that a call belongs to, even if that job has since been deleted
  /// and its id reused. The job is identified by the call's fence, which is the log index at the
  /// time the call started.
  public JobHistory history(Delivery delivery) {
    var created = incarnations.getOrDefault(delivery.job(), Collections.emptyNavigableMap());
    var current = created.floorEntry(delivery.fence());
    return current == null ? history(delivery.job()) : current.getValue();
  }

  /// Records the arrival of a notification, which its receiver answers with `status`.
  public void notified(Delivery delivery, int status) {
    SentNotification notification = notifications.arrive(delivery, status);
    trace.note(cluster.now(), "arrives", status, notification.seen());
    all(promise -> promise.notified(notification));
  }

  /// Runs the checks that require all jobs to be cancelled and no notification to be pending. Call
  /// it after [#end].
  public void drained() {
    all(promise -> promise.drained(histories(), notifications.all()));
  }

  private void all(Consumer<Promise> action) {
    promises.forEach(action);
  }

  private SeenCall call(SimulatedNode node, Delivery delivery) {
    long epoch = cluster.committed().get((int) delivery.fence()).position().term();
    String leader = Objects.requireNonNull(leaders.get(epoch));
    return new SeenCall(leader, node.id(), delivery, epoch, node.clock(), cluster.now());
  }

  @Override
  public void started(SimulatedNode node, Delivery delivery) {
    if (SeenNotification.isNotification(delivery)) {
      return;
    }
    JobHistory history = history(delivery);
    SeenCall call = call(node, delivery);
    trace.note(cluster.now(), "starts", call);
    all(promise -> promise.started(call, history));
    all(promise -> promise.startedOn(node, call, history));
    history.calls().start(call);
  }

  @Override
  public void lost(SimulatedNode node, Delivery delivery) {
    if (SeenNotification.isNotification(delivery)) {
      return;
    }
    SeenCall call = call(node, delivery);
    trace.note(cluster.now(), "loses", call);
    history(delivery).calls().lose(call);
  }

  /// Records the arrival of a call. The receiver responds with `status` once `after` has elapsed.
  public void arrived(SimulatedNode node, Delivery delivery, int status, Duration after) {
    JobHistory history = history(delivery);
    SeenCall call = call(node, delivery);
    trace.note(cluster.now(), "arrives", status, call);
    all(promise -> promise.arrived(call, history));
    history.calls().arrive(call);
    history.calls().respond(delivery.due(), status);
    history.calls().occupy(call, cluster.now().plus(after));
  }

  @Override
  public void applied(SimulatedNode node, LogEntry entry, List<Reply> replies) {
    all(promise -> promise.applied(node, entry, replies));
    if (entry.position().index() > newest) {
      newest = entry.position().index();
      purged.add(entry);
      for (int i = 0; i < replies.size(); i++) {
        Command command = entry.commands().get(i).unwrapped();
        if (command instanceof SlotCommand.GrantSlot grant) {
          leaders.put(grant.epoch(), grant.owners().getFirst());
        }
        if (command instanceof HistoryCommand.PurgeSuccesses purge) {
          purge
              .executions()
              .forEach(
                  each -> subject(each.job()).forEach(history -> mayBePurged(history, each.due())));
        }
        trace.note(cluster.now(), node, entry.position(), command, replies.get(i));
        fresh.add(new LoggedCommand(command, replies.get(i), entry.position(), entry.time()));
        notifications.log(fresh.getLast(), node.reader());
      }
    }
  }

  /// A one-time job is purged together with its last execution.
  private void mayBePurged(JobHistory history, Instant due) {
    history.redeliveries().purged(due);
    if (!history.recurring()) {
      history.requests().askDelete();
      purging.add(history);
    }
  }

  @Override
  public void caughtUp(SimulatedNode node) {
    for (JobHistory history : purging) {
      if (node.reader().job(history.created().number()) == null) {
        history.lifecycle().purge();
      }
    }
    purging.clear();
    Set<JobHistory> touched = new LinkedHashSet<>();
    fresh.forEach(logged -> touched.addAll(log(logged)));
    for (LoggedCommand logged : fresh) {
      switch (logged.command()) {
        case ExecutionCommand.RecordAttempt it -> purged.remember(it.entry(), node.reader());
        case ExecutionCommand.SkipExecutions it -> purged.remember(it.entry(), node.reader());
        default -> {}
      }
    }
    fresh.clear();
    touched.forEach(history -> checkNewestExecutions(node, history));
    if (recovering.remove(node.id())) {
      all(promise -> promise.recovered(node, histories()));
    }
  }

  /// Records a command and returns the histories of the jobs that it affects.
  private List<JobHistory> log(LoggedCommand logged) {
    if (logged.command() instanceof CalendarCommand.PutCalendar put
        && logged.reply() instanceof Reply.CalendarStored) {
      calendars.put(put);
    }
    LoggedCommand.stored(logged.reply()).forEach(job -> store(job, logged.position().index()));
    if (logged.command() instanceof JobCommand.ReplaceJob replace
        && logged.reply() instanceof Reply.Stored(Job job, boolean created, _)
        && !created) {
      history(job.id()).replace(job, replace.from(), horizon, logged);
    }
    List<JobHistory> subjects = subjects(logged);
    for (JobHistory history : subjects) {
      all(promise -> promise.logged(logged, history));
      history.log(logged);
    }
    return subjects;
  }

  /// Checks and records the newest executions of a job.
  private void checkNewestExecutions(SimulatedNode node, JobHistory history) {
    Job job = history.isStored() ? node.reader().job(history.created().number()) : null;
    if (job != null) {
      List<Execution> executions = purged.executions(job, node.reader(), NEWEST);
      history.observe(job, node.reader().entries(job.number()), executions);
      all(promise -> promise.recorded(job, executions, history));
      executions.stream()
          .filter(each -> each.outcome() != null)
          .forEach(each ->
              history
                  .attempts()
                  .outcomes()
                  .put(each.due(), Objects.requireNonNull(each.outcome())));
    }
  }

  private void store(Job job, long index) {
    JobHistory history = history(job.id());
    if (history.isStored()) {
      history = history.recreated();
      histories.put(job.id().value(), history);
    }
    history.store(job, horizon);
    numbers.put(job.number(), history);
    incarnations.computeIfAbsent(job.id(), _ -> new TreeMap<>()).put(index, history);
  }

  /// Returns the histories of the jobs that a command affects. Unknown job numbers are ignored.
  /// Every command that affects a job needs a case here.
  private List<JobHistory> subjects(LoggedCommand logged) {
    return switch (logged.command()) {
      case JobCommand.CreateJob create -> List.of(history(create.spec().id()));
      case JobCommand.CreateJobs create ->
          create.jobs().stream().map(each -> history(each.spec().id())).toList();
      case JobCommand.ReplaceJob replace -> List.of(history(replace.id()));
      case ManualRunCommand.CancelExecution cancel -> List.of(history(cancel.id()));
      case ManualRunCommand.RetryJob retry -> List.of(history(retry.id()));
      case ManualRunCommand.TriggerJob trigger -> List.of(history(trigger.id()));
      case ManualRunCommand.RedeliverExecution redeliver -> List.of(history(redeliver.id()));
      case ManualRunCommand.RedeliverExecutions redeliver ->
          redeliver.executions().stream()
              .map(HistoryCommand.Recorded::job)
              .distinct()
              .flatMap(job -> subject(job).stream())
              .toList();
      case ManualRunCommand.BackfillJob backfill -> List.of(history(backfill.id()));
      case JobCommand.CancelJob cancel -> List.of(history(cancel.id()));
      case JobCommand.DeleteJob delete -> List.of(history(delete.id()));
      case PauseCommand.PauseJob pause -> List.of(history(pause.id()));
      case PauseCommand.ResumeJob resume -> List.of(history(resume.id()));
      case PauseCommand.EndPause end -> List.of(history(end.id()));
      case PauseCommand.PassPause pass -> List.of(history(pass.id()));
      case ExecutionCommand.ReplaceExecutions replace -> List.of(history(replace.id()));
      case CalendarCommand.RescheduleJob reschedule -> List.of(history(reschedule.id()));
      case ExecutionCommand.AdvanceJob advance -> subject(advance.job());
      case ExecutionCommand.RecordAttempt record -> subject(record.entry().job());
      case ExecutionCommand.SkipExecutions skip -> subject(skip.entry().job());
      case QueueCommand.Enqueue enqueue -> subject(enqueue.entry().job());
      case ExecutionCommand.DeferExecution defer -> subject(defer.entry().job());
      default -> List.of();
    };
  }

  private List<JobHistory> subject(long number) {
    JobHistory history = numbers.get(number);
    return history == null ? List.of() : List.of(history);
  }

  /// Records the response to a user's request.
  public void replied(SimulatedNode node, JobHistory history, Reply reply) {
    trace.note(cluster.now(), node, "answers", reply);
    Job job =
        switch (reply) {
          case Reply.Stored stored -> stored.job();
          case Reply.Cancelled cancelled -> cancelled.job();
          case Reply.Changed changed -> changed.job();
          default -> null;
        };
    // A delayed request can reach a later job with the same id.
    JobHistory subject = job == null ? history : numbers.getOrDefault(job.number(), history);
    all(promise -> promise.replied(node, reply, subject));
    if (job != null) {
      subject.requests().acknowledge(job);
    }
  }

  /// Records the result of a read. `job` is null if the job wasn't found.
  public void read(
      SimulatedNode node, JobHistory history, Consistency consistency, @Nullable Job job) {
    trace.note(cluster.now(), node, "shows", consistency, job == null ? history.id() : job);
    all(promise -> promise.read(node, consistency, job, history));
    if (job != null && consistency == Consistency.LINEARIZABLE) {
      numbers.getOrDefault(job.number(), history).requests().see(job);
    }
  }

  @Override
  public void onStateReset(SimulatedNode node) {
    happened(node, "is set back");
    recovering.add(node.id());
    all(promise -> promise.onStateReset(node));
  }

  @Override
  public void happened(SimulatedNode node, String what) {
    trace.note(cluster.now(), node, what);
    if (what.equals(CALLS_ABORTED)) {
      histories.values().forEach(history -> history.calls().relinquish(node.id()));
    }
    if (what.equals("boots")) {
      recovering.add(node.id());
    }
  }

  /// Runs the final checks. Call it after the quiet period.
  public void end(SimulatedNode leader) {
    all(promise -> promise.recovered(leader, histories()));
    for (JobHistory history : histories.values()) {
      FinalJobState ending = FinalJobState.of(history, leader, purged);
      all(promise -> promise.ended(ending, history));
    }
  }

  /// Counts the exemptions of all jobs, including deleted ones; see [JobHistory#countExemptions].
  public ExemptionCounts countExemptions(Instant until) {
    return numbers.values().stream()
        .map(history -> history.countExemptions(until))
        .reduce(ExemptionCounts.NONE, ExemptionCounts::plus);
  }
}
