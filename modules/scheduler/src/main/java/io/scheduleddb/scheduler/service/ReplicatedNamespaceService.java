package io.scheduleddb.scheduler.service;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.job.JobNotifications;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.log.NamespaceCommand;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.namespace.Namespace;
import io.scheduleddb.api.namespace.Quota;
import io.scheduleddb.api.service.JobService.Page;
import io.scheduleddb.api.service.NamespaceService;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Serves requests for namespaces.
public record ReplicatedNamespaceService(CommandClient commandClient) implements NamespaceService {

  @Override
  public Reply.NamespaceStored put(
      NamespaceName name, Quota quota, JobNotifications notifications) {
    return commandClient.submit(new NamespaceCommand.PutNamespace(name, quota, notifications));
  }

  @Override
  public boolean delete(NamespaceName name, boolean force) {
    return commandClient.submit(new NamespaceCommand.DeleteNamespace(name, force)).complete();
  }

  @Override
  public Details namespace(NamespaceName name, Consistency consistency) {
    commandClient.catchUp(consistency);
    Namespace namespace = found(name);
    if (namespace == null) {
      throw new ProblemException(Problem.namespaceNotFound(name));
    }
    return shown(namespace);
  }

  /// Returns a namespace, or null. The default namespace exists even if it isn't stored.
  private @Nullable Namespace found(NamespaceName name) {
    Namespace namespace = commandClient.reader().namespaces().namespace(name);
    return namespace == null && name.isDefault()
        ? new Namespace(
            name, Quota.NONE, false, Instant.EPOCH, Instant.EPOCH, JobNotifications.NONE)
        : namespace;
  }

  private Details shown(Namespace namespace) {
    long jobs = counts(namespace.name()).values().stream().mapToLong(Long::longValue).sum();
    return new Details(
        namespace,
        jobs,
        commandClient.reader().namespaces().usage(namespace.name()),
        commandClient.reader().recordUsage().bytes(namespace.name()));
  }

  @Override
  public Page<Details> namespaces(String after, int limit, Consistency consistency) {
    commandClient.catchUp(consistency);
    TreeMap<String, Namespace> found = new TreeMap<>();
    commandClient
        .reader()
        .namespaces()
        .namespaces(after, limit + 1)
        .forEach(each -> found.put(each.name().value(), each));
    Namespace standard = found(NamespaceName.DEFAULT);
    if (standard != null && after.compareTo(standard.name().value()) < 0) {
      found.put(standard.name().value(), standard);
    }
    return CommandClient.page(
        found.values().stream().limit(limit + 1L).map(this::shown).toList(), limit);
  }

  @Override
  public List<NamespaceName> names() {
    return commandClient.reader().namespaces().namespaces("", Integer.MAX_VALUE).stream()
        .map(Namespace::name)
        .filter(name -> !name.isDefault())
        .toList();
  }

  @Override
  public boolean areMany() {
    return commandClient.reader().namespaces().namespaces("", 2).stream()
        .anyMatch(each -> !each.name().isDefault());
  }

  /// Catches up before failing, because the namespace may have just been created through another
  /// node.
  @Override
  public void require(NamespaceName name) {
    if (found(name) == null) {
      commandClient.catchUp(Consistency.LEADER);
      if (found(name) == null) {
        throw new ProblemException(Problem.namespaceNotFound(name));
      }
    }
  }

  @Override
  public Map<JobStatus, Long> counts(NamespaceName name) {
    return commandClient.reader().namespaces().counts(name);
  }
}
