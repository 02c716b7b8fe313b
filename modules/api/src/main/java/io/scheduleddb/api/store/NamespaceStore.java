package io.scheduleddb.api.store;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.namespace.Namespace;
import io.scheduleddb.api.namespace.Usage;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Port: the part of a [JobStore] that keeps namespaces.
public interface NamespaceStore {

  /// The reading side. Any thread.
  interface Reader {
    /// The default namespace is there only when something was set for it.
    @Nullable Namespace namespace(NamespaceName name);

    /// In the order of their names, those behind `after`.
    List<Namespace> namespaces(String after, int limit);

    /// How many jobs of a namespace have each status. Kept, not counted: cheap.
    Map<JobStatus, Long> counts(NamespaceName name);

    /// Returns how much a namespace stores. Reads counters, not the data.
    Usage usage(NamespaceName name);

    /// Returns the namespaces that store the most bytes of a kind, the largest first and ties by
    /// name. Namespaces without such bytes are left out.
    ///
    /// @param kind null: all kinds together
    List<NamespaceName> largest(Usage.@Nullable Kind kind, int limit);
  }

  /// The writing side, valid inside [JobStore#write] only.
  interface Writer {
    @Nullable Namespace namespace(NamespaceName name);

    /// How many there are.
    int count();

    /// The first that is being removed; null: none is.
    @Nullable Namespace deleting();

    /// Stores a namespace in place of the one that has its name.
    void put(Namespace namespace);

    /// Removes a namespace that has nothing.
    void remove(NamespaceName name);

    /// How many jobs it has.
    long jobs(NamespaceName name);

    /// The numbers of its first jobs.
    List<Long> jobs(NamespaceName name, int limit);

    /// As [Reader#usage], including the changes of this transaction.
    Usage usage(NamespaceName name);

    /// Returns how many items of a kind a namespace has. Reads a counter.
    long items(NamespaceName name, Usage.Kind kind);

    /// As [Reader#largest], including the changes of this transaction.
    List<NamespaceName> largest(Usage.@Nullable Kind kind, int limit);

    /// Returns the namespaces that have a byte quota, in the order of their names.
    List<Namespace> withByteQuota();

    /// Returns the namespace's first finished execution, in the order of job number and scheduled
    /// time, from this job number on; null if there is none.
    Command.@Nullable Recorded firstOutcome(NamespaceName name, long fromJob);

    /// Returns the highest number of the namespace's jobs that have a finished execution; 0 if
    /// none.
    long lastJobWithOutcome(NamespaceName name);

    /// Removes at most `limit` rows of an execution, its attempts first; returns how many.
    int purgeExecution(long job, Instant due, int limit);

    /// What else of it there is.
    List<Content> contents(NamespaceName name, int limit);

    /// From when on its rate allows another job to be created, in microseconds since 1970; 0: from
    /// ever.
    long nextCreate(NamespaceName name);

    void nextCreate(NamespaceName name, long micros);
  }

  /// Something that belongs to a namespace, and isn't a job.
  ///
  /// @param name its qualified name; the id of an API key
  record Content(Kind kind, String name) {
    /// What that may be.
    public enum Kind {
      QUEUE,
      CALENDAR,
      SECRET,
      API_KEY
    }
  }
}
