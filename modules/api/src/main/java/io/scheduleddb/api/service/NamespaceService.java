package io.scheduleddb.api.service;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.job.JobNotifications;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.namespace.Namespace;
import io.scheduleddb.api.namespace.Quota;
import io.scheduleddb.api.namespace.Usage;
import io.scheduleddb.api.service.JobService.Page;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Port for managing namespaces. Blocks and reports errors like [JobService].
public interface NamespaceService {

  /// Creates a namespace or changes its quota.
  Reply.NamespaceStored put(NamespaceName name, Quota quota, JobNotifications notifications);

  /// Creates or replaces a namespace that has no notification rules.
  default Reply.NamespaceStored put(NamespaceName name, Quota quota) {
    return put(name, quota, JobNotifications.NONE);
  }

  /// Deletes a namespace. Returns false if the deletion of a large namespace is still in progress.
  ///
  /// @param force whether to delete it even if it has jobs
  boolean delete(NamespaceName name, boolean force);

  Details namespace(NamespaceName name, Consistency consistency);

  /// Returns the namespaces after `after`, ordered by name.
  Page<Details> namespaces(String after, int limit, Consistency consistency);

  /// Returns the names of all namespaces but the default one, without reading their usage.
  List<NamespaceName> names();

  /// Returns whether any namespace other than the default one exists.
  boolean areMany();

  /// Throws a `ProblemException` if the namespace doesn't exist.
  void require(NamespaceName name);

  /// Returns the number of a namespace's jobs by status.
  Map<JobStatus, Long> counts(NamespaceName name);

  /// A namespace with its job count and storage usage.
  ///
  /// @param recordBytes the size of its request records; null if they aren't metered
  record Details(Namespace namespace, long jobs, Usage usage, @Nullable Long recordBytes) {}
}
