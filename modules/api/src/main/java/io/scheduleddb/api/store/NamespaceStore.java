package io.scheduleddb.api.store;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.log.HistoryCommand;
import io.scheduleddb.api.namespace.Namespace;
import io.scheduleddb.api.namespace.Usage;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The part of a [JobStore] that stores namespaces.
public interface NamespaceStore {

  /// Read operations. Thread-safe.
  interface Reader {
    /// Returns a namespace, or null. The default namespace is stored only if it has settings.
    @Nullable Namespace namespace(NamespaceName name);

    /// Returns the namespaces after `after`, ordered by name.
    List<Namespace> namespaces(String after, int limit);

    /// Returns the number of a namespace's jobs by status. Reads counters, so it is cheap.
    Map<JobStatus, Long> counts(NamespaceName name);

    /// Returns how much a namespace stores. Reads counters, not the data.
    Usage usage(NamespaceName name);

    /// Returns the namespaces that store the most data of the given kind, largest first. Ties are
    /// ordered by name. Namespaces without data of that kind are omitted.
    ///
    /// @param kind the kind of data, or null for the total of all kinds
    List<NamespaceName> largest(Usage.@Nullable Kind kind, int limit);
  }

  /// Write operations, valid only inside [JobStore#write].
  interface Writer {
    @Nullable Namespace namespace(NamespaceName name);

    /// Returns the number of namespaces.
    int count();

    /// Returns the first namespace that is being deleted, or null.
    @Nullable Namespace deleting();

    /// Inserts or replaces a namespace.
    void put(Namespace namespace);

    /// Removes an empty namespace.
    void remove(NamespaceName name);

    /// Returns the number of jobs in a namespace.
    long jobs(NamespaceName name);

    /// Returns the numbers of a namespace's first `limit` jobs.
    List<Long> jobs(NamespaceName name, int limit);

    /// As [Reader#usage], including the changes of this transaction.
    Usage usage(NamespaceName name);

    /// Returns how many items of a kind a namespace has. Reads a counter.
    long items(NamespaceName name, Usage.Kind kind);

    /// As [Reader#largest], including the changes of this transaction.
    List<NamespaceName> largest(Usage.@Nullable Kind kind, int limit);

    /// Returns the namespaces that have a byte quota, in the order of their names.
    List<Namespace> withByteQuota();

    /// Returns the namespace's first finished execution whose job number is at least `fromJob`, or
    /// null if there is none. Executions are ordered by job number and then by scheduled time.
    HistoryCommand.@Nullable Recorded firstOutcome(NamespaceName name, long fromJob);

    /// Returns the highest job number among the namespace's jobs that have a finished execution, or
    /// 0 if there is no such job.
    long lastJobWithOutcome(NamespaceName name);

    /// Removes at most `limit` rows of an execution, starting with its attempts. Returns the number
    /// of rows removed.
    int purgeExecution(long job, Instant due, int limit);

    /// Returns up to `limit` of a namespace's resources other than jobs.
    List<Content> contents(NamespaceName name, int limit);

    /// Returns when the namespace's rate limit next allows a job to be created, in microseconds
    /// since the epoch. Returns 0 if creation is unrestricted.
    long nextCreate(NamespaceName name);

    void nextCreate(NamespaceName name, long micros);
  }

  /// A resource of a namespace other than a job.
  ///
  /// @param name its qualified name, or the ID of an API key
  record Content(Kind kind, String name) {
    /// The type of a resource.
    public enum Kind {
      QUEUE,
      CALENDAR,
      SECRET,
      API_KEY
    }
  }
}
