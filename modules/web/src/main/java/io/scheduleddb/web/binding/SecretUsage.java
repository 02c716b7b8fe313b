package io.scheduleddb.web.binding;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.ResultPage;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobFilter;
import io.scheduleddb.api.job.JobNotifications;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.service.CallSettings;
import io.scheduleddb.api.service.Services;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// Finds the jobs, queues, rules and settings that still refer to a secret that was just deleted.
public final class SecretUsage {
  private static final int PAGE_SIZE = 500;

  /// Jobs aren't indexed by secret, so the search reads at most this many pages of them.
  private static final int MAX_PAGES = 40;

  private static final int MAX_LISTED_NAMES = 5;

  private static final Set<JobStatus> UNFINISHED =
      Arrays.stream(JobStatus.values())
          .filter(status -> !status.isFinal())
          .collect(Collectors.toUnmodifiableSet());

  private final Services services;
  private final NamespaceName namespace;
  private final String name;
  private final boolean listsNames;
  private final List<String> warnings = new ArrayList<>();

  private SecretUsage(Services services, String secret, boolean listsNames) {
    this.services = services;
    this.namespace = NamespaceName.of(secret);
    this.name = NamespaceName.local(secret);
    this.listsNames = listsNames;
  }

  /// Returns a warning for each kind of resource that refers to the secret.
  ///
  /// @param secret the qualified name
  /// @param listsNames whether the caller may learn the names of jobs and queues
  public static List<String> warnings(
      String secret, Services services, CallSettings settings, boolean listsNames) {
    SecretUsage usage = new SecretUsage(services, secret, listsNames);
    usage.searchJobs();
    usage.searchQueues();
    usage.searchNamespace();
    // The cluster's settings refer to secrets in the default namespace, whose qualified names have
    // no prefix.
    if (SecretReferences.of(settings.notifications(), settings.signingSecret())
        .all()
        .contains(secret)) {
      usage.warn(
          secret.equals(settings.signingSecret())
              ? "SIGNING_SECRET"
              : "the cluster's notification settings");
    }
    return List.copyOf(usage.warnings);
  }

  private void searchJobs() {
    JobFilter filter =
        new JobFilter(
            UNFINISHED, null, Map.of(), Set.of(), null, Set.of(), false, namespace, null, null);
    List<String> found = new ArrayList<>();
    Long after = 0L;
    for (int pages = 0; after != null && pages < MAX_PAGES; pages++) {
      ResultPage<Job, Long> page =
          services.jobs().jobs(filter, after, PAGE_SIZE, Consistency.LOCAL);
      page.items()
          .forEachRemaining(job -> {
            if (SecretReferences.of(job.spec()).all().contains(name)) {
              found.add(job.id().name());
            }
          });
      after = page.next();
    }
    warn("job", found);
    if (after != null) {
      warnings.add(
          "the namespace has too many jobs to check them all; newer jobs may still use secret '%s'"
              .formatted(name));
    }
  }

  private void searchQueues() {
    List<String> found = new ArrayList<>();
    for (Queue queue : services.queues().settings(namespace)) {
      if (SecretReferences.of(queue).all().contains(name)) {
        found.add(NamespaceName.local(queue.name()));
      }
    }
    warn("queue", found);
  }

  private void searchNamespace() {
    JobNotifications rules =
        services.namespaces().namespace(namespace, Consistency.LOCAL).namespace().notifications();
    if (SecretReferences.of(rules, null).all().contains(name)) {
      warn("the namespace's notification rules");
    }
  }

  private void warn(String kind, List<String> names) {
    if (names.isEmpty()) {
      return;
    }
    String listed =
        names.stream()
            .limit(MAX_LISTED_NAMES)
            .collect(
                Collectors.joining(", ", " (", names.size() > MAX_LISTED_NAMES ? ", ...)" : ")"));
    warn(names.size() + " " + kind + (names.size() == 1 ? "" : "s") + (listsNames ? listed : ""));
  }

  private void warn(String users) {
    warnings.add(
        "secret '%s' is still used by %s; calls that need it fail until you store it again"
            .formatted(name, users));
  }
}
