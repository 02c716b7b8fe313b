package io.scheduleddb.spring;

import io.scheduleddb.client.ApiException;
import io.scheduleddb.client.Job;
import io.scheduleddb.client.JobFilter;
import io.scheduleddb.client.JobStatus;
import io.scheduleddb.client.NewJob;
import io.scheduleddb.client.RequestOption;
import io.scheduleddb.client.ScheduledDbClient;
import io.scheduleddb.client.Worker;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.util.DigestUtils;

/**
 * Stores the jobs of the {@link ScheduledJob} methods in the cluster.
 *
 * <p>Each job has a label with a digest of its declaration, and is replaced only if the digest
 * differs. A restart therefore changes neither a job's timing nor what an operator did to it. A job
 * whose method is gone is reported and never deleted, because an older instance may still run it.
 */
public final class JobDeclarations {
  private static final Log LOG = LogFactory.getLog(JobDeclarations.class);
  private static final String OWNER = "spring-application";
  private static final String DIGEST = "spring-declaration";
  private static final int MAX_CONFLICTS = 5;
  private static final int MAX_OBSOLETE = 100;
  private static final Duration POLL_TIMEOUT = Duration.ofSeconds(10);

  /** The statuses that reject one declaration, rather than all requests. */
  private static final Set<Integer> REJECTIONS = Set.of(400, 403, 409, 412, 413, 422);

  private final ScheduledDbClient client;
  private final ApplicationQueue queue;
  private volatile Map<String, Declaration> declarations = Map.of();
  private volatile @Nullable Worker worker;
  private volatile State state = new State(false, Map.of(), List.of());

  private record Declaration(NewJob job, String digest) {}

  /**
   * The result of the latest synchronization.
   *
   * @param problems the reason, by ID, for each job that could not be stored
   * @param obsolete the IDs of this application's jobs that no method declares
   */
  record State(boolean isSynchronized, Map<String, String> problems, List<String> obsolete) {}

  JobDeclarations(ScheduledDbClient client, ApplicationQueue queue) {
    this.client = client;
    this.queue = queue;
  }

  void declare(Map<String, NewJob> jobs) {
    Map<String, Declaration> all = new TreeMap<>();
    jobs.forEach((id, job) -> {
      String digest = digest(job.toJson(client.payloadCodec()).asMap());
      all.put(id, new Declaration(job.label(OWNER, queue.name()).label(DIGEST, digest), digest));
    });
    declarations = all;
    state = new State(all.isEmpty(), Map.of(), List.of());
  }

  private static String digest(Object json) {
    return DigestUtils.md5DigestAsHex(sorted(json).toString().getBytes(StandardCharsets.UTF_8));
  }

  /** Sorts the fields of objects, because the order of a map can differ between JVMs. */
  private static Object sorted(Object json) {
    if (json instanceof Map<?, ?> fields) {
      Map<String, Object> sorted = new TreeMap<>();
      fields.forEach((name, value) -> sorted.put("" + name, value == null ? "" : sorted(value)));
      return sorted;
    }
    return json instanceof List<?> items
        ? items.stream().map(item -> item == null ? "" : sorted(item)).toList()
        : json;
  }

  State state() {
    return state;
  }

  /**
   * Creates or updates the declared jobs now, and waits until the cluster has heard from the
   * worker. The starter stores the jobs at startup; call this in a test after the node has been
   * reset.
   *
   * @throws io.scheduleddb.client.NoAnswerException if the cluster is unreachable
   * @throws IllegalStateException if a job was rejected; the other jobs are still stored
   */
  public void synchronize() {
    storeAll();
    Worker running = worker;
    if (running != null && running.running() == 0) {
      running.pollNow(POLL_TIMEOUT);
    }
  }

  void use(@Nullable Worker running) {
    worker = running;
  }

  synchronized void storeAll() {
    Map<String, String> problems = new TreeMap<>();
    declarations.forEach((id, declaration) ->
        store(id, declaration).ifPresent(problem -> problems.put(id, problem)));
    List<String> obsolete = obsolete();
    if (!obsolete.isEmpty() && !obsolete.equals(state.obsolete)) {
      LOG.warn(
          "No method declares the jobs "
              + obsolete
              + ". Delete them when no older instance is running");
    }
    state = new State(problems.isEmpty(), problems, obsolete);
    if (!problems.isEmpty()) {
      throw new IllegalStateException("scheduled jobs were rejected: " + problems);
    }
  }

  /** Stores one job, and returns the problem if it was rejected. */
  private Optional<String> store(String id, Declaration declaration) {
    for (int conflicts = 0; ; conflicts++) {
      try {
        return storeOnce(id, declaration);
      } catch (ApiException e) {
        if (!REJECTIONS.contains(e.status())) {
          throw e;
        }
        // In a conflict, another instance has changed the job since it was read.
        boolean isConflict = e.isChanged() || e.status() == 409;
        if (!isConflict || conflicts == MAX_CONFLICTS) {
          return Optional.of(String.valueOf(e.getMessage()));
        }
      }
    }
  }

  private Optional<String> storeOnce(String id, Declaration declaration) {
    Job stored = client.jobs().find(id).orElse(null);
    if (stored == null) {
      client.jobs().create(declaration.job);
    } else if (!queue.name().equals(stored.labels().get(OWNER))) {
      return Optional.of("a job with this ID exists, but this application did not declare it");
    } else if (!declaration.digest.equals(stored.labels().get(DIGEST))) {
      client.jobs().replace(id, declaration.job, RequestOption.ifRevision(stored.revision()));
      LOG.info("Updated the job \"" + id + "\", because its declaration has changed");
    } else if (stored.status() == JobStatus.CANCELLED) {
      LOG.warn("The job \"" + id + "\" was cancelled. To run it again, delete it and restart");
    }
    return Optional.empty();
  }

  private List<String> obsolete() {
    try {
      return client
          .jobs()
          .list(new JobFilter().label(OWNER, queue.name()))
          .filter(job -> job.status() != JobStatus.CANCELLED)
          .map(Job::id)
          .filter(id -> !declarations.containsKey(id))
          .limit(MAX_OBSOLETE)
          .toList();
    } catch (ApiException e) {
      // The API key of an application that only runs handlers may not be allowed to list jobs.
      LOG.debug("Cannot list obsolete jobs", e);
      return List.of();
    }
  }
}
