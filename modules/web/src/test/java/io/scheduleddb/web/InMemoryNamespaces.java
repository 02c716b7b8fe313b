package io.scheduleddb.web;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.job.JobNotices;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.namespace.Namespace;
import io.scheduleddb.api.namespace.Quota;
import io.scheduleddb.api.namespace.Usage;
import io.scheduleddb.api.service.JobService.Page;
import io.scheduleddb.api.service.NamespaceService;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Stores namespace settings in memory, and counts the jobs in `scheduling`.
public record InMemoryNamespaces(
    InMemoryScheduling scheduling, TreeMap<String, Namespace> namespaces)
    implements NamespaceService {
  public InMemoryNamespaces(InMemoryScheduling scheduling) {
    this(scheduling, new TreeMap<>());
  }

  @Override
  public Reply.NamespaceStored put(NamespaceName name, Quota quota, JobNotices notices) {
    Namespace namespace =
        new Namespace(name, quota, false, InMemoryScheduling.NOW, InMemoryScheduling.NOW, notices);
    return new Reply.NamespaceStored(namespace, namespaces.put(name.value(), namespace) == null);
  }

  @Override
  public boolean delete(NamespaceName name, boolean whole) {
    require(name);
    namespaces.remove(name.value());
    return true;
  }

  @Override
  public Details namespace(NamespaceName name, Consistency consistency) {
    require(name);
    return shown(
        namespaces.getOrDefault(
            name.value(),
            new Namespace(
                name, Quota.NONE, false, InMemoryScheduling.NOW, InMemoryScheduling.NOW)));
  }

  private Details shown(Namespace namespace) {
    return new Details(
        namespace,
        counts(namespace.name()).values().stream().mapToLong(Long::longValue).sum(),
        new Usage(Map.of(Usage.Kind.JOBS, 300L, Usage.Kind.HISTORY, 120L)));
  }

  @Override
  public Page<Details> namespaces(String after, int limit, Consistency consistency) {
    List<Details> all =
        namespaces.tailMap(after, false).values().stream().map(this::shown).toList();
    return new Page<>(all.subList(0, Math.min(limit, all.size())), all.size() > limit);
  }

  @Override
  public List<NamespaceName> names() {
    return namespaces.values().stream()
        .map(Namespace::name)
        .filter(name -> !name.isDefault())
        .toList();
  }

  @Override
  public boolean areMany() {
    return namespaces.keySet().stream().anyMatch(name -> !name.equals("default"));
  }

  @Override
  public void require(NamespaceName name) {
    if (!name.isDefault() && !namespaces.containsKey(name.value())) {
      throw new ProblemException(Problem.Kind.NOT_FOUND, "there is no namespace \"" + name + "\"");
    }
  }

  @Override
  public Map<JobStatus, Long> counts(NamespaceName name) {
    return scheduling.counts();
  }
}
