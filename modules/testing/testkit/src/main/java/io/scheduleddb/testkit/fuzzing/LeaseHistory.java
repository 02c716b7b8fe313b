package io.scheduleddb.testkit.fuzzing;

import io.scheduleddb.api.delivery.CallSender;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.lease.LeaseId;
import io.scheduleddb.api.lease.LeaseRequest;
import io.scheduleddb.testkit.promises.HoldersGetClearAnswers;
import io.scheduleddb.testkit.promises.LeaseRecorder;
import io.scheduleddb.testkit.promises.StandbyPollsLoseNothing;
import io.scheduleddb.testkit.simulation.SimulatedCallSender;
import io.scheduleddb.testkit.simulation.SimulatedCluster;
import io.scheduleddb.testkit.simulation.SimulatedNode;
import io.scheduleddb.testkit.simulation.SimulationObserver;
import io.scheduleddb.testkit.simulation.SimulationTrace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;

/// A random history of workers and callback receivers, whose jobs share their queues with ordinary
/// webhooks. In every third history no node fails, which allows stricter checks.
final class LeaseHistory implements SimulationObserver {
  private static final int STEPS = 50;
  private static final int MAX_STEP_MILLIS = 2_400;
  private static final int MAX_DRAIN_ROUNDS = 150;

  private final HistorySetup setup;
  private final Random random;
  private final SimulatedCluster cluster;
  private final SimulationTrace trace;
  private final boolean calm;
  private final LeaseUsers.Limits limits;
  private final LeaseRecorder recorder;
  private final HoldersGetClearAnswers answers;
  private final LeaseHolders holders;
  private final List<SimulatedWorker> workers = new ArrayList<>();
  private final List<Consumer<String>> listeners = new ArrayList<>();

  LeaseHistory(HistorySetup setup, LeaseUsers.Limits limits) {
    this.limits = limits;
    this.setup = setup;
    random = setup.random;
    trace = setup.trace;
    calm = random.nextInt(3) == 0;
    cluster = setup.start(random.nextInt(3) == 0 ? 1 : 3, !calm, !calm && random.nextBoolean());
    recorder = new LeaseRecorder(cluster, trace, calm);
    answers = new HoldersGetClearAnswers(recorder);
    holders = new LeaseHolders(cluster, trace, answers);
    cluster.receiver = (_, call) -> receive(call);
    cluster.observer = this;
    cluster.nodes().forEach(this::listen);
  }

  /// Adds workers whose polls wait on a node, and lets the leader defer their completions.
  void playWithStandby() {
    cluster.defersCommands = true;
    StandbyPollsLoseNothing promise = new StandbyPollsLoseNothing(cluster, recorder);
    play(template -> {
      StandbyWorker worker = new StandbyWorker(cluster, template, promise, this::begin);
      listeners.add(worker::signal);
    });
    promise.finished();
  }

  void play() {
    play(template -> {
      workers.add(new SimulatedWorker(cluster, template, calm, this::begin));
      listeners.add(workers.getLast()::signal);
    });
  }

  private void play(Consumer<LeaseRequest> startWorker) {
    if (calm) {
      cluster.randomFaults().end();
    }
    LeaseUsers users =
        new LeaseUsers(cluster, recorder, setup.conditions, cluster.now().plusSeconds(70));
    users.setLimits(limits);
    startWorkers(startWorker);
    NodeFaults faults = new NodeFaults(cluster);
    // The steps are events, so that they also happen while a holder waits for a response.
    Duration end = Duration.ZERO;
    for (int i = 0; i < STEPS; i++) {
      end = end.plusMillis(random.nextInt(MAX_STEP_MILLIS));
      cluster.after(end, users::step);
      if (!calm && random.nextInt(3) == 0) {
        cluster.after(end, faults::step);
      }
    }
    cluster.advance(end);
    drain(users);
    recorder.finish();
    checkIdle();
    LeftoverCheck.checkEqual(cluster);
  }

  private void startWorkers(Consumer<LeaseRequest> start) {
    for (String queue : LeaseUsers.QUEUES) {
      for (List<String> handlers :
          List.of(LeaseUsers.HANDLERS, LeaseUsers.HANDLERS.subList(0, 1))) {
        start.accept(
            new LeaseRequest(
                queue, handlers, "w" + listeners.size(), 1, null, listeners.size() % 3));
      }
    }
  }

  private void begin(GrantedLease granted) {
    recorder.catchUp().latest.values().stream()
        .filter(
            lease -> lease.spec.id().equals(granted.job()) && lease.id.due().equals(granted.due()))
        .reduce((_, later) -> later)
        .map(
            lease -> new LeaseId(lease.id.job(), granted.due(), granted.attempt(), granted.fence()))
        .ifPresent(id -> holders.begin(granted.token(), id));
  }

  private SimulatedCallSender.Response receive(CallSender.Delivery call) {
    Duration takes = Duration.ofMillis(random.nextInt(random.nextBoolean() ? 100 : 2_500));
    recorder.called(call, takes);
    CallSender.Callback callback = call.callback();
    Job job = recorder.jobOf(call);
    int status = List.of(500, 200, 202, 202, 202, 202).get(random.nextInt(6));
    // A receiver may also start the work and then fail to respond properly.
    if (callback != null && job != null && (status == 202 || random.nextInt(4) == 0)) {
      String token = callback.url().substring(callback.url().lastIndexOf('/') + 1);
      holders.begin(token, new LeaseId(job.number(), call.due(), call.attempt(), 0));
    }
    return new SimulatedCallSender.Response(status, takes);
  }

  private void drain(LeaseUsers users) {
    setup.operator().endFaults();
    holders.becomeReliable();
    // A node that is down returns within 20 seconds.
    for (int round = 0; round < MAX_DRAIN_ROUNDS && (round < 5 || hasWork()); round++) {
      users.resumeAll();
      cluster.advance(Duration.ofSeconds(5));
    }
  }

  private boolean hasWork() {
    return recorder.catchUp().jobs.keySet().stream()
        .anyMatch(job -> !recorder.store().entries(job).isEmpty());
  }

  private void checkIdle() {
    // Let the last holders, which may have been silent, send their reports.
    cluster.advance(Duration.ofSeconds(15));
    int from = cluster.committed().size();
    workers.forEach(SimulatedWorker::wake);
    cluster.advance(Duration.ofSeconds(3));
    answers.idle(cluster.committed().subList(from, cluster.committed().size()));
  }

  private void listen(SimulatedNode node) {
    node.scheduler().services().leases().onWork(queue -> listeners.forEach(it -> it.accept(queue)));
  }

  @Override
  public void happened(SimulatedNode node, String what) {
    trace.note(cluster.now(), node, what);
    recorder.nodeChanged();
    if (what.equals("boots")) {
      listen(node);
    }
  }

  @Override
  public void caughtUp(SimulatedNode node) {
    recorder.catchUp();
  }
}
