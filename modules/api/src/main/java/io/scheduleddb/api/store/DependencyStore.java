package io.scheduleddb.api.store;

import io.scheduleddb.api.dependency.Dependency;
import io.scheduleddb.api.dependency.DependentRun;
import io.scheduleddb.api.dependency.GraphNode;
import io.scheduleddb.api.dependency.OutcomeSignal;
import io.scheduleddb.api.dependency.PredecessorResult;
import io.scheduleddb.api.job.JobId;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The dependencies between jobs, and the results that jobs have received from their predecessors.
/// Results and [DependentRun]s are purged with the attempts of their execution, and results count
/// toward the namespace's history.
public interface DependencyStore {
  /// A time that is stored with a job.
  enum Mark {
    /// The latest scheduled time of a triggered execution among the jobs that have this root.
    LAST_TRIGGER,
    /// The time until which the cluster of a restored backup may have unblocked this job.
    RESTORED,
    /// When a scheduled run last unblocked this job.
    LAST_UNBLOCK
  }

  interface Reader {
    @Nullable GraphNode node(JobId id);

    @Nullable GraphNode node(long job);

    /// Returns the edges to a job's predecessors, ordered by name.
    List<Dependency> predecessors(long job);

    /// Returns up to `limit` edges to the dependents with numbers above `after`, in that order.
    List<Dependency> dependents(long predecessor, long after, int limit);

    @Nullable DependentRun run(long job, Instant due);

    /// Returns up to `limit` runs of a job that are waiting or unblocked, oldest first.
    List<DependentRun> openRuns(long job, int limit);

    /// Returns the job with the lowest depth that has this state in a run, or null. `state` must
    /// not be `SKIPPED`.
    @Nullable DependentRun firstRun(long graph, Instant due, DependentRun.State state);

    /// Returns what a job has received for a run, ordered by name.
    List<PredecessorResult> results(long job, Instant due);

    /// Returns the signal that was raised first, or null if there is none.
    @Nullable OutcomeSignal firstSignal();

    /// Returns the stored signal that has the identity of `signal`, or null.
    @Nullable OutcomeSignal current(OutcomeSignal signal);

    /// Returns whether a run has signals that haven't been processed yet.
    boolean hasSignals(long graph, Instant due);
  }

  interface Writer extends Reader {
    /// Returns the oldest signals.
    List<OutcomeSignal> signals(Front front);

    /// Returns false only if there is no edge, run or signal. It needs no query, and may differ
    /// between replicas, so use it only to skip lookups.
    boolean mayBeInUse();

    /// Stores an edge, replacing the one with the same job and name.
    void put(Dependency edge);

    /// Removes the edges to a job's predecessors.
    void unlink(long job);

    /// Sets the fields of a job's [GraphNode].
    void place(long job, long root, int depth, long version);

    /// Returns whether an edge to one of the job's predecessors isn't closed.
    boolean hasOpenPredecessor(long job);

    /// Returns whether an edge to one of the job's dependents has this value of `closed`.
    boolean hasDependent(long predecessor, boolean closed);

    @Nullable Instant mark(long job, Mark mark);

    /// Sets a mark, or removes it if `at` is null.
    void setMark(long job, Mark mark, @Nullable Instant at);

    void put(DependentRun run);

    void remove(DependentRun run);

    @Nullable PredecessorResult result(long job, Instant due, String name);

    void put(long job, Instant due, PredecessorResult result);

    void removeResult(long job, Instant due, String name);

    /// Returns the scheduled time of the job's execution that ended last, or null.
    @Nullable Instant lastEnded(long job);

    /// Returns the stored response body or result of an execution's last attempt, or null.
    @Nullable String lastResponse(long job, Instant due);

    void put(OutcomeSignal signal);

    void remove(OutcomeSignal signal);
  }
}
