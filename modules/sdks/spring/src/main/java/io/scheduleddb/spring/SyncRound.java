package io.scheduleddb.spring;

import io.scheduleddb.client.ApiException;
import io.scheduleddb.client.ApiRequest;
import io.scheduleddb.client.ExecutionFilter;
import io.scheduleddb.client.Job;
import io.scheduleddb.client.JobChange;
import io.scheduleddb.client.JobFilter;
import io.scheduleddb.client.JobStatus;
import io.scheduleddb.client.RequestOption;
import io.scheduleddb.client.ScheduledDbClient;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.util.function.SingletonSupplier;

/**
 * One comparison of the declared jobs with the stored ones.
 *
 * <p>Versions of an application have no order, since a rollback makes the older one current. So a
 * differing job is replaced in two cases: at startup, by a declaration that the job hasn't had
 * before; and when the version that stored it no longer runs. Versions that run side by side, or
 * keep restarting, therefore don't take turns. Every update is conditional on the job's revision.
 */
final class SyncRound {
  private static final Log LOG = LogFactory.getLog(SyncRound.class);
  private static final int MAX_CONFLICTS = 5;
  private static final int MAX_LISTED_JOBS = 200;
  private static final int MAX_CANCELLED_EXECUTIONS = 1000;

  /** Distinguishes the starter's pause from an operator's. It is stored, so it must not change. */
  private static final String DISABLED = "its @ScheduledJob method is disabled";

  /** The statuses that reject one declaration, rather than all requests. */
  private static final Set<Integer> REJECTIONS = Set.of(400, 403, 409, 412, 413, 422, 507);

  enum Trigger {
    STARTUP,
    PERIODIC,

    /** The application asks for its declarations to apply now. */
    EXPLICIT
  }

  private final ScheduledDbClient client;
  private final ApplicationQueue queue;
  private final DeclaredJobs declared;
  private final Trigger trigger;
  private final Set<String> orphanedBefore;
  private final SingletonSupplier<Optional<RunningInstances>> instances;
  private final Map<String, String> rejected = new TreeMap<>();
  private final Map<String, String> warnings = new TreeMap<>();
  private final Set<String> orphaned = new HashSet<>();

  SyncRound(
      ScheduledDbClient client,
      ApplicationQueue queue,
      DeclaredJobs declared,
      Trigger trigger,
      Set<String> orphanedBefore) {
    this.client = client;
    this.queue = queue;
    this.declared = declared;
    this.trigger = trigger;
    this.orphanedBefore = orphanedBefore;
    this.instances = SingletonSupplier.of(() -> RunningInstances.read(client, queue));
  }

  SyncResult run() {
    Map<String, Job> stored = list();
    declared
        .enabled()
        .forEach(
            (id, declaration) -> update(id, stored.remove(id), job -> store(declaration, job)));
    boolean isSynchronized = rejected.isEmpty() && warnings.isEmpty();
    stored.values().removeIf(job -> job.status() == JobStatus.CANCELLED);
    stored.forEach((id, job) -> {
      if (declared.disabled().contains(id)) {
        update(id, job, current -> current.ifPresent(this::disable));
      } else {
        warnIfRenamed(job);
      }
    });
    return new SyncResult(
        isSynchronized, rejected, warnings, List.copyOf(stored.keySet()), orphaned);
  }

  private Map<String, Job> list() {
    Map<String, Job> jobs = new TreeMap<>();
    try {
      client
          .jobs()
          .list(new JobFilter().label(Declaration.OWNER, queue.name()))
          .limit(MAX_LISTED_JOBS)
          .forEach(job -> jobs.put(job.id(), job));
    } catch (ApiException e) {
      // The API key of an application that only runs handlers may not be allowed to list jobs.
      if (e.status() != 403) {
        throw e;
      }
    }
    return jobs;
  }

  /** Applies an action to a job, and repeats it if the job has changed in between. */
  private void update(String id, @Nullable Job listed, Consumer<Optional<Job>> action) {
    for (int conflicts = 0; ; conflicts++) {
      try {
        action.accept(
            listed != null && conflicts == 0 ? Optional.of(listed) : client.jobs().find(id));
        return;
      } catch (ApiException e) {
        if (!REJECTIONS.contains(e.status())) {
          throw e;
        }
        if (!(e.isChanged() || e.status() == 409) || conflicts == MAX_CONFLICTS) {
          rejected.put(id, String.valueOf(e.getMessage()));
          return;
        }
      }
    }
  }

  private void store(Declaration declaration, Optional<Job> found) {
    if (found.isEmpty()) {
      client.jobs().create(declaration.job(queue, declared.version()));
      return;
    }
    Job job = found.get();
    if (!queue.name().equals(job.labels().get(Declaration.OWNER))) {
      rejected.put(job.id(), "a job with this ID exists, but this application did not declare it");
      return;
    }
    job = declaration.matches(job) ? job : redeclared(declaration, job);
    if (job.status() == JobStatus.CANCELLED) {
      warnings.put(job.id(), "was cancelled. To run it again, resume it");
    } else if (job.status() == JobStatus.PAUSED && job.reason().equals(Optional.of(DISABLED))) {
      client.jobs().resume(job.id(), unchanged(job));
      LOG.info("Resumed the job \"" + job.id() + "\", because its method is enabled");
    }
  }

  private Job redeclared(Declaration declaration, Job job) {
    Optional<JobChange> upgrade = declaration.upgrade(job, declared.version());
    // A new schedule revives a cancelled job, which only a deployment of that schedule may do.
    if (job.status() == JobStatus.CANCELLED
        && (upgrade.isPresent() || trigger == Trigger.PERIODIC)) {
      return job;
    }
    if (!mayReplace(declaration, job)) {
      warnings.put(
          job.id(),
          "keeps the declaration of another version until that version has stopped. If no"
              + " deployment is in progress, check whether two environments share this namespace");
      return job;
    }
    Job updated =
        upgrade.isPresent()
            ? client.jobs().change(job.id(), upgrade.get(), unchanged(job))
            : client
                .jobs()
                .replace(
                    job.id(),
                    declaration.replacing(job, queue, declared.version()),
                    unchanged(job));
    LOG.info("Updated the job \"" + job.id() + "\", because its declaration has changed");
    return updated;
  }

  private boolean mayReplace(Declaration declaration, Job job) {
    return switch (trigger) {
      case EXPLICIT -> true;
      case STARTUP -> !declaration.wasReplacedIn(job) || !sees(all -> all.hasAuthorOf(job));
      // Two versions that can't poll would otherwise each take the other for stopped.
      case PERIODIC ->
          sees(all -> all.hasVersion(declared.version()) && !all.hasAuthorOf(job))
              && confirmOrphaned(job);
    };
  }

  /** Pauses a job that no worker runs, so that enabling its method starts no stale execution. */
  private void disable(Job job) {
    if (!isActive(job) || !sees(all -> !all.canRun(job)) || !confirmOrphaned(job)) {
      return;
    }
    // With an explicit policy, an operator's plain pause is a change, and replaces the reason.
    client.send(
        ApiRequest.post("/jobs", job.id(), "pause")
            .header("If-Match", "\"" + job.revision() + "\"")
            .field("misfire_policy", "skip")
            .field("reason", DISABLED));
    LOG.info("Paused the job \"" + job.id() + "\", because " + DISABLED);
    client
        .executions()
        .list(new ExecutionFilter().job(job.id()).parameter("status", "waiting,retrying"))
        .limit(MAX_CANCELLED_EXECUTIONS)
        .toList()
        .forEach(open ->
            client
                .executions()
                .cancel(job.id(), open.executionId(), RequestOption.reason(DISABLED)));
  }

  private void warnIfRenamed(Job old) {
    declared
        .enabled()
        .forEach((id, declaration) -> {
          if (isActive(old) && declaration.differsOnlyInId(old) && sees(all -> all.canRun(old))) {
            warnings.put(
                id,
                "has the same attributes as \"%s\", and both run. If a method was renamed, set its id to that of the older job"
                    .formatted(old.id()));
          }
        });
  }

  /** Requires two rounds in a row, because a node that has just started knows no workers yet. */
  private boolean confirmOrphaned(Job job) {
    orphaned.add(job.id());
    return trigger == Trigger.EXPLICIT || orphanedBefore.contains(job.id());
  }

  private boolean sees(Predicate<RunningInstances> condition) {
    return instances.obtain().filter(condition).isPresent();
  }

  private static boolean isActive(Job job) {
    return job.status() == JobStatus.PENDING || job.status() == JobStatus.IN_PROGRESS;
  }

  private static RequestOption unchanged(Job job) {
    return RequestOption.ifRevision(job.revision());
  }
}
