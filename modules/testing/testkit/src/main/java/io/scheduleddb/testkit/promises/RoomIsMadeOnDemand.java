package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobFilter;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.log.LogEntry;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.testkit.simulation.SimulatedCluster;
import io.scheduleddb.testkit.simulation.SimulationTrace;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.IntPredicate;

/// A namespace never exceeds `max_jobs`. It loses a job only shortly after a create has reached the
/// limit, and only a minute after that job has completed. Such jobs cause no refusal.
public final class RoomIsMadeOnDemand extends Promise {
  /// Two minutes, and the time for which a leader or its command can be delayed.
  private static final Duration DEMAND_LASTS = Duration.ofMinutes(3);

  /// A minute, less the difference between clocks.
  private static final Duration MIN_AGE = Duration.ofSeconds(58);

  private final SimulatedCluster cluster;
  private final ReferenceReplica replica;
  private final int maxJobs;
  private final SimulationTrace trace;
  private List<Job> jobs = List.of();
  private Instant reachedAt = Instant.EPOCH;

  public RoomIsMadeOnDemand(SimulatedCluster cluster, int maxJobs, SimulationTrace trace) {
    this.cluster = cluster;
    this.replica = new ReferenceReplica(cluster);
    this.maxJobs = maxJobs;
    this.trace = trace;
  }

  /// Checks the whole log, and that one request can take the place of all old completed jobs.
  ///
  /// @param create creates a number of jobs in a cluster without faults, and tells whether it did
  public void checkAllReplaceable(IntPredicate create) {
    replica.catchUp(this::applied);
    Instant old = cluster.now().minus(MIN_AGE.multipliedBy(2));
    int room = maxJobs - (int) jobs.stream().filter(job -> !completedBefore(job, old)).count();
    check(room == 0 || create.test(room), "completed jobs made no room", room, maxJobs);
    replica.catchUp(this::applied);
  }

  private void applied(LogEntry entry, List<Reply> replies) {
    trace.note(entry.time(), "log", entry.position(), entry.commands(), "->", replies);
    for (Reply reply : replies) {
      if (reply instanceof Reply.Refused(Problem problem)
          && problem.code() == Problem.Code.MAX_JOBS_REACHED) {
        reachedAt = entry.time();
      }
    }
    for (Job job : jobs) {
      if (replica.reader().job(job.number()) == null) {
        check(
            entry.time().isBefore(reachedAt.plus(DEMAND_LASTS)),
            "a job was purged although no create needed room",
            job.id());
        check(completedBefore(job, entry.time().minus(MIN_AGE)), "a job was purged too soon", job);
      }
    }
    jobs = replica.reader().jobs(JobFilter.ALL, 0, maxJobs + 1);
    check(jobs.size() <= maxJobs, "max_jobs was exceeded", maxJobs);
  }

  private static boolean completedBefore(Job job, Instant time) {
    return job.status() == JobStatus.COMPLETED && job.updatedAt().isBefore(time);
  }
}
