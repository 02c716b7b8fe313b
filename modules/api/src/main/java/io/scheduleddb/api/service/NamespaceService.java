package io.scheduleddb.api.service;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.namespace.Namespace;
import io.scheduleddb.api.namespace.Quota;
import io.scheduleddb.api.namespace.Usage;
import io.scheduleddb.api.service.JobService.Page;
import java.util.List;
import java.util.Map;

/// Port: what a user can ask for about namespaces. Implemented by the scheduler, called by the web.
/// Blocks and refuses as [JobService] does.
public interface NamespaceService {

  /// Makes a namespace, or sets other limits for one.
  Reply.NamespaceStored put(NamespaceName name, Quota quota);

  /// Removes a namespace; false while it isn't gone yet, because it has much.
  ///
  /// @param whole also when it has jobs
  boolean delete(NamespaceName name, boolean whole);

  Shown namespace(NamespaceName name, Consistency consistency);

  /// In the order of their names, those behind `after`.
  Page<Shown> namespaces(String after, int limit, Consistency consistency);

  /// Returns the names of all namespaces but the default one, without reading their usage.
  List<NamespaceName> names();

  /// Whether there are others than the default one.
  boolean areMany();

  /// Refuses what concerns a namespace that there isn't.
  void require(NamespaceName name);

  /// How many jobs of a namespace have each status.
  Map<JobStatus, Long> counts(NamespaceName name);

  /// A namespace, how many jobs it has, and how much it stores.
  record Shown(Namespace namespace, long jobs, Usage usage) {}
}
