package io.scheduleddb.scheduler.periods;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.delivery.CallSender.Delivery;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.NotificationRule;
import io.scheduleddb.api.job.Policies.Misfire;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.lease.LeaseRequest;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import io.scheduleddb.api.service.RedeliveryService;
import io.scheduleddb.scheduler.periods.Cron.Cadence;
import io.scheduleddb.scheduler.periods.Journal.AcceptedBackfill;
import io.scheduleddb.scheduler.periods.Journal.AcceptedTrigger;
import io.scheduleddb.scheduler.periods.Journal.Notice;
import io.scheduleddb.scheduler.periods.Journal.Run;
import io.scheduleddb.scheduler.periods.Scenario.Backfill;
import io.scheduleddb.scheduler.periods.Scenario.Edit;
import io.scheduleddb.scheduler.periods.Scenario.Event;
import io.scheduleddb.scheduler.periods.Scenario.Hold;
import io.scheduleddb.scheduler.periods.Scenario.HoldKind;
import io.scheduleddb.scheduler.periods.Scenario.Trigger;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonReader;
import jakarta.json.JsonReaderFactory;
import java.io.StringReader;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Plays a [Scenario] as the job's user, its handler and the receiver of its notifications, and
/// writes a [Journal]. It reads nothing from the scheduler except the responses to its requests.
final class ScenarioDriver {
  private static final JobId JOB = new JobId("job");
  private static final String QUEUE = "q";
  private static final String WEBHOOK = "https://example.com/run";
  private static final Precondition ANY = Precondition.none();
  private static final Duration USUAL_RUN = Duration.ofSeconds(20);
  private static final Duration SLOW_CALL = Duration.ofMinutes(55);
  private static final Duration HEARTBEAT = Duration.ofHours(11);
  private static final Pattern SAFE_FROM = Pattern.compile("set from to (\\S+) or later");
  private static final JsonReaderFactory JSON = Json.createReaderFactory(Map.of());

  private final Scenario scenario;
  private final Journal journal;
  private final SteppedNode node = new SteppedNode(Scenario.START, this::receive);
  private final NavigableMap<Instant, List<Runnable>> agenda = new TreeMap<>();

  /// The holds that have begun and not ended, with their actual start.
  private final Map<HoldKind, Hold> active = new EnumMap<>(HoldKind.class);

  private final List<Lease> leases = new ArrayList<>();
  private Cron cron;

  /// A backfill doesn't reach behind this time, where the job had other periods.
  private Instant periodsSince = Scenario.START;

  /// A lease of the job, or of another job that takes its key or its place in the queue.
  ///
  /// @param onEnd records that the handler has returned
  private record Lease(GrantedLease granted, Runnable onEnd) {}

  private ScenarioDriver(Scenario scenario) {
    this.scenario = scenario;
    journal = new Journal(scenario);
    cron = scenario.cron();
  }

  static Journal play(Scenario scenario) {
    return new ScenarioDriver(scenario).play();
  }

  private Journal play() {
    node.callsTake(WEBHOOK, USUAL_RUN);
    put(cron);
    scenario.events().forEach(event -> at(event.at(), () -> perform(event)));
    at(scenario.end(), () -> {});
    while (node.now().isBefore(scenario.end())) {
      Instant due = cron.next(node.now());
      if (scenario.hasWorker() && due.isBefore(agenda.firstKey())) {
        node.advanceTo(due, false);
      } else {
        Map.Entry<Instant, List<Runnable>> next = agenda.pollFirstEntry();
        if (next.getKey().isAfter(node.now())) {
          node.advanceTo(next.getKey(), false);
        }
        next.getValue().forEach(Runnable::run);
      }
      poll();
    }
    return journal;
  }

  private void at(Instant time, Runnable action) {
    agenda.computeIfAbsent(time, _ -> new ArrayList<>()).add(action);
  }

  /// Stands for the worker's long poll, which gets the work that a change releases a moment later.
  private void pollSoon() {
    at(node.now().plusSeconds(2), () -> {});
  }

  private void perform(Event event) {
    // A cancelled job accepts nothing but a resume.
    boolean isCancelled = active.containsKey(HoldKind.CANCELLATION);
    if (isCancelled && !(event instanceof Hold)) {
      return;
    }
    switch (event) {
      case Hold hold -> begin(hold);
      case Edit edit -> put(edit.cron());
      case Trigger trigger -> trigger(trigger);
      case Backfill backfill -> backfill(backfill);
    }
    pollSoon();
  }

  /// Creates or replaces the job. Apart from `on_failure`, it has only the settings without which
  /// the scenario's holds couldn't happen.
  private void put(Cron next) {
    if (next.cadence() != cron.cadence() || next.cadence() == Cadence.HOURLY) {
      Cadence longer = Collections.max(List.of(cron.cadence(), next.cadence()));
      periodsSince = longer.endOfPeriod(node.now());
    }
    cron = next;
    JobValues job =
        new JobValues()
            .set(JobSchema.ID, JOB.value())
            .set(JobSchema.CRON_EXPRESSION, cron.toString())
            .set(JobSchema.ON_FAILURE, new NotificationRule("https://example.com/alarms"))
            .set(JobSchema.MISFIRE_POLICY, scenario.firesAll() ? Misfire.FIRE_ALL : null)
            .set(JobSchema.CONCURRENCY_KEY, scenario.has(HoldKind.HELD_KEY) ? "key" : null);
    boolean isSlow = scenario.has(HoldKind.SLOW_HANDLER);
    if (scenario.hasWorker()) {
      withLongLeases(job).set(JobSchema.HANDLER, "run");
    } else {
      job.set(JobSchema.WEBHOOK_URL, WEBHOOK)
          .set(JobSchema.TIMEOUT, isSlow ? Duration.ofHours(1) : null);
    }
    if (scenario.hasWorker()
        || scenario.has(HoldKind.QUEUE_PAUSE)
        || scenario.has(HoldKind.QUEUE_LIMIT)
        || scenario.has(HoldKind.HELD_KEY)) {
      job.set(JobSchema.QUEUE, QUEUE);
    }
    JobDraft draft = new JobDraft(job, cron.toString(), null, NamespaceName.DEFAULT);
    journal.schedules.add(new Edit(node.now(), cron));
    node.tell(it -> it.jobs().replace(draft, ANY));
  }

  private static JobValues withLongLeases(JobValues job) {
    return job.set(JobSchema.WORK_TIMEOUT, Duration.ofDays(30))
        .set(JobSchema.HEARTBEAT_TIMEOUT, Duration.ofDays(1));
  }

  private void trigger(Trigger trigger) {
    String payload = trigger.hasPayload() ? Integer.toString(journal.triggers.size()) : null;
    Instant due = node.ask(it -> it.jobs().trigger(JOB, null, null, payload, null, ANY)).due();
    journal.triggers.add(new AcceptedTrigger(node.now(), due, payload));
  }

  /// Requests a backfill. If it is refused, follows the advice in the refusal, which must work.
  private void backfill(Backfill backfill) {
    Instant from = node.now().minus(backfill.reach());
    try {
      backfill(from.isBefore(periodsSince) ? periodsSince : from, backfill, false);
    } catch (ProblemException refusal) {
      Matcher advice = SAFE_FROM.matcher(String.valueOf(refusal.getMessage()));
      if (!advice.find()) {
        throw refusal;
      }
      backfill(Instant.parse(advice.group(1)), backfill, true);
    }
  }

  private void backfill(Instant from, Backfill backfill, boolean wasRefused) {
    Instant now = node.now();
    if (from.isBefore(now)) {
      boolean again = backfill.includesCompleted();
      var request = new RedeliveryService.Backfill(from, now, null, again, null);
      try {
        node.tell(it -> it.redeliveries().backfill(JOB, request, ANY));
      } catch (ProblemException refusal) {
        // The times that a pause holds can be backfilled only after the resume.
        if (String.valueOf(refusal.getMessage()).contains("its pause holds the times")) {
          return;
        }
        throw refusal;
      }
      journal.backfills.add(new AcceptedBackfill(now, cron, from, again, wasRefused));
    }
  }

  private void begin(Hold planned) {
    if (!planned.until().isAfter(node.now())) {
      return;
    }
    Hold hold = new Hold(planned.kind(), node.now(), planned.until());
    active.put(hold.kind(), hold);
    at(hold.until(), () -> end(hold.kind()));
    switch (hold.kind()) {
      case OUTAGE -> outage(hold.until());
      case DELIVERY_PAUSE -> node.tell(it -> it.deliveries().pause(null));
      case QUEUE_PAUSE -> node.tell(it -> it.queues().pause(QUEUE, null));
      case NO_WORKER -> {}
      case HELD_KEY, QUEUE_LIMIT -> occupy(hold);
      case SLOW_HANDLER -> node.callsTake(WEBHOOK, SLOW_CALL);
      case PAUSE, RESUME_WITH_SKIP -> pause(null, null);
      case TIMED_PAUSE -> pause(hold.until(), null);
      case PAUSE_WITH_SKIP -> pause(null, Misfire.SKIP);
      case CANCELLATION -> cancel();
    }
  }

  private void end(HoldKind kind) {
    Hold hold = active.remove(kind);
    if (hold == null) {
      return;
    }
    journal.holds.add(kind == HoldKind.TIMED_PAUSE ? hold : new Hold(kind, hold.at(), node.now()));
    switch (kind) {
      case OUTAGE, NO_WORKER, TIMED_PAUSE, HELD_KEY -> {}
      case DELIVERY_PAUSE -> node.tell(it -> it.deliveries().resume());
      case QUEUE_PAUSE -> node.tell(it -> it.queues().resume(QUEUE));
      case QUEUE_LIMIT -> limitQueue(0);
      case SLOW_HANDLER -> node.callsTake(WEBHOOK, USUAL_RUN);
      case PAUSE, PAUSE_WITH_SKIP -> node.tell(it -> it.pauses().resume(JOB, null, null, ANY));
      case RESUME_WITH_SKIP -> node.tell(it -> it.pauses().resume(JOB, Misfire.SKIP, null, ANY));
      case CANCELLATION -> node.tell(it -> it.jobs().restart(JOB, null, ANY));
    }
    pollSoon();
  }

  private void pause(@Nullable Instant until, @Nullable Misfire misfire) {
    node.tell(it -> it.pauses().pause(JOB, until, misfire, null, ANY));
  }

  /// A lease that expires is rightly repeated, so the handlers finish before a long outage.
  private void outage(Instant until) {
    while (!leases.isEmpty() && until.isAfter(node.now().plus(HEARTBEAT))) {
      finish(leases.getFirst());
    }
    node.advanceTo(until, true);
    end(HoldKind.OUTAGE);
  }

  private void cancel() {
    node.tell(it -> it.jobs().cancel(JOB, null, ANY));
    leases.stream().filter(it -> it.granted().job().equals(JOB)).toList().forEach(this::finish);
    Instant now = node.now();
    journal.runs.replaceAll(run ->
        run.end().isBefore(now) ? run : new Run(run.due(), run.payload(), run.start(), now, true));
  }

  /// Lets another job take the key or the queue's only place, if it can start now.
  private void occupy(Hold hold) {
    JobId id = new JobId("other-" + hold.at().getEpochSecond());
    JobValues other =
        withLongLeases(new JobValues())
            .set(JobSchema.ID, id.value())
            .set(JobSchema.DELAY, Duration.ZERO)
            .set(JobSchema.QUEUE, QUEUE)
            .set(JobSchema.HANDLER, "other")
            .set(JobSchema.CONCURRENCY_KEY, hold.kind() == HoldKind.HELD_KEY ? "key" : null);
    limitQueue(hold.kind() == HoldKind.QUEUE_LIMIT ? 1 : 0);
    node.tell(it -> it.jobs().create(new JobDraft(other, "other", null, NamespaceName.DEFAULT)));
    List<GrantedLease> granted = lease("other");
    if (granted.isEmpty()) {
      active.remove(hold.kind());
      node.tell(it -> it.jobs().cancel(id, null, ANY));
      limitQueue(0);
    } else {
      keep(new Lease(granted.getFirst(), () -> end(hold.kind())), hold.until());
    }
  }

  private void limitQueue(int concurrency) {
    Queue queue = Queue.unlimited(QUEUE).copy(it -> it.concurrency = concurrency);
    node.tell(it -> it.queues().put(queue, null));
  }

  private void poll() {
    if (!scenario.hasWorker() || active.containsKey(HoldKind.NO_WORKER)) {
      return;
    }
    Instant start = node.now();
    Hold slow = active.get(HoldKind.SLOW_HANDLER);
    for (GrantedLease lease : lease("run")) {
      Runnable record =
          () -> journal.runs.add(new Run(lease.due(), lease.payload(), start, node.now(), false));
      keep(new Lease(lease, record), slow == null ? start.plus(USUAL_RUN) : slow.until());
    }
  }

  private List<GrantedLease> lease(String handler) {
    LeaseRequest request = new LeaseRequest(QUEUE, List.of(handler), handler, 10, null);
    return node.ask(it -> it.leases().lease(request));
  }

  private void keep(Lease lease, Instant until) {
    leases.add(lease);
    for (Instant time = node.now().plus(HEARTBEAT);
        time.isBefore(until);
        time = time.plus(HEARTBEAT)) {
      at(time, () -> report(lease, new LeaseReport.Heartbeat(null, null, null)));
    }
    at(until, () -> finish(lease));
  }

  private void finish(Lease lease) {
    report(lease, new LeaseReport.Complete(null));
    if (leases.remove(lease)) {
      lease.onEnd().run();
      pollSoon();
    }
  }

  private void report(Lease lease, LeaseReport.Action action) {
    if (leases.contains(lease)) {
      LeaseReport report = new LeaseReport(lease.granted().token(), action);
      node.tell(it -> it.leases().report(List.of(report)));
    }
  }

  private void receive(Delivery call) {
    Instant now = node.now();
    String payload = call.target().payload();
    if (call.job().equals(JOB)) {
      Duration takes = active.containsKey(HoldKind.SLOW_HANDLER) ? SLOW_CALL : USUAL_RUN;
      journal.runs.add(new Run(call.due(), payload, now, now.plus(takes), false));
      return;
    }
    try (JsonReader reader = JSON.createReader(new StringReader(String.valueOf(payload)))) {
      JsonObject body = reader.readObject();
      Instant due = Instant.parse(body.getString("scheduled_at", now.toString()));
      journal.notices.add(new Notice(now, body.getString("event"), due, body.getInt("count", 0)));
    }
  }
}
