package io.scheduleddb.testkit.fuzzing;

import io.scheduleddb.api.delivery.CallSender;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.ExecutionCommand;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.LogEntry;
import io.scheduleddb.api.log.NamespaceCommand;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.namespace.Quota;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.service.Services;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.testkit.model.PlannedSchedule;
import io.scheduleddb.testkit.model.PlannedSchedule.Episode;
import io.scheduleddb.testkit.model.SeenNotification;
import io.scheduleddb.testkit.promises.OverflowIsBounded;
import io.scheduleddb.testkit.promises.StoppedSchedulesAreReported;
import io.scheduleddb.testkit.simulation.SimulatedCallSender.Response;
import io.scheduleddb.testkit.simulation.SimulatedCluster;
import io.scheduleddb.testkit.simulation.SimulatedNode;
import io.scheduleddb.testkit.simulation.SimulationObserver;
import io.scheduleddb.testkit.simulation.SimulationTrace;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// A history of four to six hours, in which some schedules stop succeeding and others only seem to,
/// while nodes and destinations fail. [StoppedSchedulesAreReported] must hold for each.
final class HealthHistory implements SimulationObserver {

  private static final int JOBS = 10;
  private static final Duration ROUND = Duration.ofMinutes(2);
  private static final Duration SLOT_GAP = Duration.ofMinutes(10);
  private static final Duration LATENCY = Duration.ofMillis(20);

  private final Random random;
  private final SimulationTrace trace;
  private final SimulatedCluster cluster;
  private final ResumableClient client;
  private final SchedulePlanner planner;
  private final Map<String, Subject> subjects = new LinkedHashMap<>();
  private final OverflowIsBounded overflow = new OverflowIsBounded();

  /// The nodes that have applied nothing since their start, and can't tell how long they were down.
  private final Set<SimulatedNode> restarted = new HashSet<>();

  private long newestIndex = -1;

  private record Subject(PlannedSchedule plan, StoppedSchedulesAreReported promise) {}

  HealthHistory(HistorySetup setup) {
    random = setup.random;
    trace = setup.trace;
    // The operator's delivery pauses would suspend the health check throughout.
    cluster = setup.startWithoutOperator(random.nextInt(4) == 0 ? 1 : 3, true, false, SLOT_GAP);
    client = new ResumableClient(cluster);
    planner = new SchedulePlanner(random, cluster.now());
  }

  void play() {
    cluster.observer = this;
    cluster.receiver =
        (_, call) -> SeenNotification.isNotification(call) ? notified(call) : called(call);
    createJobs();
    NodeFaults faults = new NodeFaults(cluster);
    while (!subjects.values().stream().allMatch(each -> each.promise.isSettled(cluster.now()))) {
      cluster.advance(ROUND.plusMillis(random.nextInt(-30_000, 30_000)));
      subjects.values().forEach(each -> each.promise.checkDeadlines(cluster.now()));
      faults.step();
    }
    cluster.randomFaults().end();
    cluster.advance(ROUND);
    LeftoverCheck.checkEqual(cluster);
  }

  private void createJobs() {
    LeaseUsers.insist(
        cluster,
        new NamespaceCommand.PutNamespace(SchedulePlanner.TEAM, Quota.NONE, planner.rulesOfTeam()));
    LeaseUsers.insist(cluster, new NamespaceCommand.PutNamespace(SchedulePlanner.FULL, Quota.NONE));
    for (int i = 0; i < JOBS; i++) {
      PlannedSchedule plan = planner.draw("job-" + i);
      Subject subject = new Subject(plan, new StoppedSchedulesAreReported(plan));
      JobDraft draft = planner.draft(plan);
      trace.note(cluster.now(), plan);
      subjects.put(plan.id().value(), subject);
      client.insist(services -> services.jobs().create(draft), _ -> begin(subject));
    }
    cluster.advance(ROUND);
    LeaseUsers.insist(
        cluster,
        new NamespaceCommand.PutNamespace(SchedulePlanner.FULL, new Quota(1, null, null, 0)));
  }

  /// Starts a job's worker, and schedules what its user does.
  private void begin(Subject subject) {
    PlannedSchedule plan = subject.plan;
    JobId id = plan.id();
    if (plan.hasWorker()) {
      new EpisodeWorker(cluster, plan, subject.promise).poll();
    }
    switch (plan.episode()) {
      case PAUSED_QUEUE -> {
        askAt(plan.from(), services -> services.queues().pause(id.value(), null));
        askAt(plan.until(), services -> services.queues().resume(id.value()));
      }
      case PAUSED_JOB -> {
        askAt(
            plan.firstAffected().plus(ROUND),
            services -> services.pauses().pause(id, null, null, null, Precondition.none()));
        askAt(
            plan.until(),
            services -> services.pauses().resume(id, null, null, Precondition.none()));
      }
      case BUSY_WORKER ->
          askAt(
              cluster.now(), services -> services.jobs().create(SchedulePlanner.competitor(plan)));
      default -> {}
    }
    if (plan.report() != null && random.nextInt(5) == 0) {
      Command removal =
          random.nextBoolean()
              ? new JobCommand.DeleteJob(id)
              : new JobCommand.CancelJob(id, null, List.of());
      at(
          plan.until().minus(ROUND),
          () -> {
            subject.promise.removed(cluster.now());
            submitUntilApplied(removal);
          });
    }
  }

  private void submitUntilApplied(Command command) {
    Future<Reply> reply = cluster.someNode().submit(command);
    cluster.after(
        Duration.ofSeconds(3),
        () -> {
          if (reply.state() != Future.State.SUCCESS) {
            submitUntilApplied(command);
          }
        });
  }

  private void askAt(Instant time, Function<Services, Object> request) {
    at(time, () -> client.insist(request, _ -> {}));
  }

  private void at(Instant time, Runnable action) {
    cluster.after(Duration.between(cluster.now(), time), action);
  }

  private Response called(CallSender.Delivery call) {
    Subject subject = subject(call.job().value());
    Episode episode = subject.plan.episodeAt(cluster.now());
    if (episode == Episode.UNEVENTFUL) {
      subject.promise.succeeded(cluster.now());
      return new Response(200, LATENCY);
    }
    return new Response(episode == Episode.PERMANENT_FAILURES ? 400 : 503, LATENCY);
  }

  private Response notified(CallSender.Delivery call) {
    SeenNotification notification = SeenNotification.of(call);
    Subject subject = subject(notification.job());
    int status = subject.plan.destination().statusAt(cluster.now());
    trace.note(cluster.now(), "arrives", status, notification);
    subject.promise.arrived(notification, status, cluster.now());
    return new Response(status, status == 0 ? call.target().timeout() : LATENCY);
  }

  private Subject subject(@Nullable String job) {
    return Objects.requireNonNull(subjects.get(job), () -> "not a planned schedule: " + job);
  }

  @Override
  public void applied(SimulatedNode node, LogEntry entry, List<Reply> replies) {
    if (!entry.commands().isEmpty()) {
      restarted.remove(node);
    }
    if (entry.position().index() > newestIndex) {
      newestIndex = entry.position().index();
      for (int i = 0; i < replies.size(); i++) {
        trace.note(cluster.now(), node, entry.position(), entry.commands().get(i), replies.get(i));
        overflow.observe(entry.commands().get(i), replies.get(i), node.reader());
        noteFailedConnection(entry.commands().get(i).unwrapped(), node.reader());
      }
    }
  }

  /// A destination doesn't see the background faults that keep a call from reaching it.
  private void noteFailedConnection(Command command, JobStore.Reader reader) {
    if (command instanceof ExecutionCommand.RecordAttempt record
        && record.attempt().number() > EpisodeWorker.QUICK_ATTEMPTS
        && record.attempt().result().httpStatus() == 0) {
      Job job = reader.job(record.entry().job());
      String url = job == null ? null : job.spec().target().url();
      subjects.values().forEach(each -> each.promise.retryFailedToConnect(url, cluster.now()));
    }
  }

  @Override
  public void happened(SimulatedNode node, String what) {
    trace.note(cluster.now(), node, what);
    if (what.equals("boots")) {
      restarted.add(node);
    } else if (what.equals("leads") && restarted.contains(node)) {
      subjects.values().forEach(each -> each.promise.outageEnded(cluster.now()));
    }
  }
}
