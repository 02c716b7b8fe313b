package io.scheduleddb.testkit.fuzzing;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.delivery.ExecutionState.Timed;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.log.CalendarCommand;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.Envelope;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.NamespaceCommand;
import io.scheduleddb.api.log.PauseCommand;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.namespace.Namespace;
import io.scheduleddb.api.namespace.Quota;
import io.scheduleddb.api.schedule.Exclusions;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.service.JobService;
import io.scheduleddb.api.service.Services;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.testkit.model.JobHistory;
import io.scheduleddb.testkit.promises.EventRecorder;
import io.scheduleddb.testkit.simulation.SimulatedCluster;
import io.scheduleddb.testkit.simulation.SimulatedLog.Asked;
import io.scheduleddb.testkit.simulation.SimulatedNode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Simulates users who send requests to random nodes. The requests and their responses are recorded
/// in the [EventRecorder].
final class RandomUsers {
  private static final int MAX_JOBS = 14;

  /// The namespace of every fourth job.
  static final NamespaceName TEAM = new NamespaceName("team");

  private final SimulatedCluster cluster;
  private final EventRecorder recorder;
  private final JobGenerator generator;
  private final List<JobDraft> drafts = new ArrayList<>();

  RandomUsers(SimulatedCluster cluster, EventRecorder recorder, JobGenerator generator) {
    this.cluster = cluster;
    this.recorder = recorder;
    this.generator = generator;
  }

  KeySettings keySettings() {
    return generator.keySettings();
  }

  Random random() {
    return cluster.random();
  }

  Instant now() {
    return cluster.now();
  }

  /// Creates a new job, unless the maximum number of jobs is reached.
  void createJob() {
    if (drafts.size() < MAX_JOBS) {
      drafts.add(generator.draw(nextId(0), now()));
      ask(drafts.getLast());
    }
  }

  /// Creates two jobs in one atomic batch.
  void createBatch() {
    SimulatedNode node = someNode();
    if (node == null || drafts.size() + 2 > MAX_JOBS) {
      return;
    }
    List<JobDraft> batch =
        List.of(generator.draw(nextId(0), now()), generator.draw(nextId(1), now()));
    drafts.addAll(batch);
    batch.forEach(draft -> recorder.history(id(draft)).requests().askCreation(node.clock()));
    request(
        node.ask(services -> services.jobs().createAll(batch, null)),
        reply -> {
          if (reply instanceof Reply.StoredAll(List<Reply.Stored> all)) {
            all.forEach(each -> recorder.replied(node, recorder.history(each.job().id()), each));
          }
        });
  }

  /// Replaces a random job.
  void replace() {
    SimulatedNode node = someNode();
    if (node == null || drafts.isEmpty()) {
      return;
    }
    int some = random().nextInt(drafts.size());
    JobDraft draft = generator.replacement(drafts.get(some), now());
    drafts.set(some, draft);
    JobHistory history = recorder.history(id(draft));
    history.requests().askCreation(node.clock());
    request(node, history, jobs -> jobs.replace(draft, Precondition.none()));
  }

  /// Deletes a job, creates another one with the same id, and immediately runs `request`, which may
  /// still see the old job.
  void reuseId(Consumer<JobHistory> request) {
    SimulatedNode node = someNode();
    if (node == null || drafts.isEmpty()) {
      return;
    }
    int some = random().nextInt(drafts.size());
    JobDraft draft = generator.replacement(drafts.get(some), now());
    drafts.set(some, draft);
    JobHistory history = recorder.history(id(draft));
    history.requests().askDelete();
    history.requests().askCreation(node.clock());
    var _ = node.submit(new JobCommand.DeleteJob(history.id()));
    request(node, history, jobs -> jobs.create(draft));
    request.accept(history);
  }

  JobHistory history(JobId id) {
    return recorder.history(id);
  }

  /// Replaces the content of a calendar.
  void putCalendar(String calendar) {
    Exclusions exclusions = generator.exclusions(now());
    request(services -> services.calendars().put(calendar, exclusions, null));
  }

  /// Creates the [#TEAM] namespace or updates its quota.
  void limit(Quota quota) {
    request(services -> services.namespaces().put(TEAM, quota));
  }

  private String nextId(int further) {
    int number = drafts.size() + further;
    String id = "job" + number;
    return number % 4 == 3 ? TEAM.qualify(id) : id;
  }

  /// Returns the name of a random queue.
  String queue() {
    return generator.queue();
  }

  /// Submits a command that concerns no particular job.
  void log(Command command) {
    SimulatedNode node = someNode();
    if (node != null) {
      var _ = node.submit(command);
    }
  }

  /// Removes pauses and rate limits from queues and the namespace by submitting commands directly.
  /// Queues that are paused or rate-limited are deleted. The namespace and the remaining queues
  /// keep their concurrency limits, so that a leaked permit is detected at the end.
  void removePausesAndRates(SimulatedNode leader) {
    Namespace team = leader.reader().namespaces().namespace(TEAM);
    Quota quota = new Quota(0, null, null, team == null ? 0 : team.quota().concurrency());
    var _ = leader.submit(new NamespaceCommand.PutNamespace(TEAM, quota));
    for (int i = 0; i < JobGenerator.QUEUES; i++) {
      Queue queue = leader.reader().queues().queue("q" + i);
      if (queue != null && (queue.paused() || queue.rate() != null)) {
        var _ = leader.submit(new QueueCommand.DeleteQueue(queue.name()));
      }
    }
  }

  /// Resumes the paused jobs whose retry keeps a concurrency key, which other jobs may need.
  void releaseKeys(SimulatedNode leader) {
    for (JobHistory history : all()) {
      Job job = leader.reader().job(history.id());
      if (job != null
          && job.status() == JobStatus.PAUSED
          && !job.spec().schedule().recurring()
          && job.spec().placement().key() != null
          && leader.reader().entries(job.number()).stream().anyMatch(entry -> !entry.isFirst())) {
        var _ = leader.submit(new PauseCommand.EndPause(job.id(), null, null, null));
      }
    }
  }

  /// Removes the default namespace's `max_bytes`, which could refuse a secret that its jobs need.
  void removeByteQuota(SimulatedNode leader) {
    Namespace namespace = leader.reader().namespaces().namespace(NamespaceName.DEFAULT);
    if (namespace != null && namespace.quota().maxBytes() > 0) {
      Quota quota = new Quota(0, null, null, namespace.quota().concurrency());
      var _ = leader.submit(new NamespaceCommand.PutNamespace(NamespaceName.DEFAULT, quota));
    }
  }

  /// Runs an action after a short random delay.
  void later(Runnable action) {
    cluster.after(Duration.ofMillis(random().nextInt(1_500)), action);
  }

  /// Repeats a create request, as a client does after a timeout, unless the job may have been
  /// deleted.
  void repeatCreate() {
    JobDraft draft = drafts.isEmpty() ? null : drafts.get(random().nextInt(drafts.size()));
    if (draft != null && !recorder.history(id(draft)).requests().deleteAsked()) {
      ask(draft);
    }
  }

  private void ask(JobDraft draft) {
    SimulatedNode node = someNode();
    if (node != null) {
      JobHistory history = recorder.history(id(draft));
      history.requests().askCreation(node.clock());
      request(node, history, jobs -> jobs.create(draft));
    }
  }

  /// Returns a random job that has been requested, or null if there is none.
  @Nullable JobHistory anyJob() {
    return drafts.isEmpty()
        ? null
        : recorder.history(id(drafts.get(random().nextInt(drafts.size()))));
  }

  private static JobId id(JobDraft draft) {
    if (draft.id() == null) {
      throw new IllegalStateException("a draft without an id: " + draft);
    }
    return draft.id();
  }

  private @Nullable SimulatedNode someNode() {
    SimulatedNode node = cluster.someNode();
    return node.isRunning() && !node.isFrozen() ? node : null;
  }

  /// Sends a request for a job to a random node, if that node is running.
  void request(JobHistory history, Function<JobService, Object> request) {
    requestServices(history, services -> request.apply(services.jobs()));
  }

  /// Sends a request for a job to any service of a random node.
  void requestServices(JobHistory history, Function<Services, Object> request) {
    SimulatedNode node = someNode();
    if (node != null) {
      request(node.ask(request), reply -> recorder.replied(node, history, reply));
    }
  }

  /// Sends a request that concerns no particular job.
  void request(Function<Services, Object> request) {
    SimulatedNode node = someNode();
    if (node != null) {
      request(node.ask(request), _ -> {});
    }
  }

  /// Returns the histories of all requested jobs.
  List<JobHistory> all() {
    return drafts.stream().map(draft -> recorder.history(id(draft))).toList();
  }

  private void request(
      SimulatedNode node, JobHistory history, Function<JobService, Object> request) {
    request(
        node.ask(services -> request.apply(services.jobs())),
        reply -> recorder.replied(node, history, reply));
  }

  private static void request(Asked asked, Consumer<Reply> then) {
    if (asked.reply() != null) {
      var _ =
          asked
              .reply()
              .thenAccept(reply -> {
                if (!(reply instanceof Reply.Refused)) {
                  then.accept(reply);
                }
              });
    }
  }

  /// Reads a job from a random node and records the result.
  void read(JobHistory history, Consistency consistency) {
    SimulatedNode node = someNode();
    Asked asked =
        node == null ? null : node.ask(services -> services.jobs().job(history.id(), consistency));
    if (node == null || asked == null) {
      return;
    }
    ProblemException refusal = asked.refusal();
    if (asked.response() instanceof Job job) {
      recorder.read(node, history, consistency, job);
    } else if (refusal != null && refusal.problem().kind() == Problem.Kind.NOT_FOUND) {
      recorder.read(node, history, consistency, null);
    }
  }

  /// Reschedules a job from its next due time to the one after that, as happens when data that its
  /// schedule depends on changes. Submits the command directly, because no API request does this.
  /// Skips jobs with calendars, whose due times depend on the calendars' content at that point.
  void reschedule(JobHistory history) {
    SimulatedNode leader = cluster.leader();
    Job job = leader == null ? null : leader.reader().job(history.id());
    Instant expected =
        job == null || !job.spec().exclude().calendars().isEmpty() ? null : job.nextDue();
    if (leader != null
        && job != null
        && expected != null
        && history.isStored()
        && history.recurring()) {
      Instant next = history.dueAfter(expected);
      if (next != null) {
        // The scheduler adds the same precondition, because a replacement could keep `expected`.
        Precondition same = new Precondition.Revision(job.revision()).pinnedTo(job);
        var move = new CalendarCommand.RescheduleJob(history.id(), expected, next, List.of());
        var _ = leader.submit(Envelope.conditional(history.id(), same, move));
      }
    }
  }

  /// Returns the time of the latest future retry, or null if there is none.
  @Nullable Instant lastRetry(SimulatedNode leader) {
    JobStore.Reader reader = leader.reader();
    return drafts.stream()
        .map(draft -> reader.job(id(draft)))
        .filter(Objects::nonNull)
        .flatMap(job -> reader.entries(job.number()).stream())
        .filter(entry -> !entry.isFirst() && entry.state() instanceof Timed)
        .map(SlotEntry::at)
        .filter(at -> at.isAfter(leader.clock()))
        .max(Comparator.naturalOrder())
        .orElse(null);
  }

  /// Cancels all jobs by submitting commands directly.
  void end(SimulatedNode leader) {
    for (JobDraft draft : drafts) {
      recorder.history(id(draft)).requests().askCancel(now());
      var _ = leader.submit(new JobCommand.CancelJob(id(draft), null, List.of()));
    }
  }
}
