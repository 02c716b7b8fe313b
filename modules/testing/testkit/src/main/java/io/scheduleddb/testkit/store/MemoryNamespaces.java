package io.scheduleddb.testkit.store;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.log.HistoryCommand;
import io.scheduleddb.api.namespace.Namespace;
import io.scheduleddb.api.namespace.Usage;
import io.scheduleddb.api.store.Front;
import io.scheduleddb.api.store.NamespaceStore;
import io.scheduleddb.api.store.NamespaceStore.Content;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The namespaces of one transaction.
record MemoryNamespaces(Tables tables, MemoryWriter writer) implements NamespaceStore.Writer {
  static final int BITS = Front.JOB_BITS;

  /// The key under which `Tables.numbers` holds the next namespace number. It can't collide with a
  /// namespace, because it isn't a valid name.
  private static final String NEXT = "next namespace";

  /// Reads the committed state.
  record Committed(MemoryJobStore store) implements NamespaceStore.Reader {
    @Override
    public @Nullable Namespace namespace(NamespaceName name) {
      return store.committed(tables -> tables.namespaces.get(name.value()));
    }

    @Override
    public List<Namespace> namespaces(String after, int limit) {
      return store.committed(tables ->
          tables.namespaces.tailMap(after, false).values().stream().limit(limit).toList());
    }

    @Override
    public Usage usage(NamespaceName name) {
      return store.committed(tables -> new MemoryUsage(tables).usage(name));
    }

    @Override
    public List<NamespaceName> largest(Usage.@Nullable Kind kind, int limit) {
      return store.committed(tables -> new MemoryUsage(tables).largest(kind, limit));
    }

    @Override
    public Map<JobStatus, Long> counts(NamespaceName name) {
      Map<JobStatus, Long> counts = new EnumMap<>(JobStatus.class);
      for (JobStatus status : JobStatus.values()) {
        counts.put(status, 0L);
      }
      return store.committed(tables -> {
        of(tables, name)
            .filter(job -> !job.isDeclarationMarker())
            .forEach(job -> counts.merge(job.status(), 1L, Long::sum));
        return counts;
      });
    }
  }

  private static Stream<Job> of(Tables tables, NamespaceName name) {
    return tables.jobs.values().stream().filter(job -> name.has(job.id().value()));
  }

  @Override
  public @Nullable Namespace namespace(NamespaceName name) {
    return tables.namespaces.get(name.value());
  }

  @Override
  public int count() {
    return tables.namespaces.size();
  }

  @Override
  public @Nullable Namespace deleting() {
    return tables.namespaces.values().stream().filter(Namespace::deleting).findFirst().orElse(null);
  }

  @Override
  public void put(Namespace namespace) {
    String name = namespace.name().value();
    if (!namespace.name().isDefault() && !tables.namespaces.containsKey(name)) {
      long number = tables.numbers.getOrDefault(NEXT, 1L);
      writer.set(tables.numbers, NEXT, number + 1);
      writer.set(tables.numbers, name, number << BITS);
    }
    writer.set(tables.namespaces, name, namespace);
  }

  @Override
  public void remove(NamespaceName name) {
    writer.set(tables.namespaces, name.value(), null);
    writer.set(tables.numbers, name.value(), null);
    writer.set(tables.nextCreates, name.value(), null);
  }

  @Override
  public long jobs(NamespaceName name) {
    return of(tables, name).filter(job -> !job.isDeclarationMarker()).count();
  }

  @Override
  public List<Long> jobs(NamespaceName name, int limit) {
    return of(tables, name).limit(limit).map(Job::number).toList();
  }

  @Override
  public Usage usage(NamespaceName name) {
    return new MemoryUsage(tables).usage(name);
  }

  @Override
  public long items(NamespaceName name, Usage.Kind kind) {
    return new MemoryUsage(tables).items(name, kind);
  }

  @Override
  public List<NamespaceName> largest(Usage.@Nullable Kind kind, int limit) {
    return new MemoryUsage(tables).largest(kind, limit);
  }

  @Override
  public List<Namespace> withByteQuota() {
    return tables.namespaces.values().stream().filter(each -> each.quota().maxBytes() > 0).toList();
  }

  @Override
  public HistoryCommand.@Nullable Recorded firstOutcome(NamespaceName name, long fromJob) {
    return outcomes(name).filter(each -> each.job() >= fromJob).findFirst().orElse(null);
  }

  @Override
  public long lastJobWithOutcome(NamespaceName name) {
    return outcomes(name).mapToLong(HistoryCommand.Recorded::job).max().orElse(0);
  }

  private Stream<HistoryCommand.Recorded> outcomes(NamespaceName name) {
    long number = name.isDefault() ? 0 : tables.numbers.getOrDefault(name.value(), -1L) >> BITS;
    return tables.history.entrySet().stream()
        .filter(each -> each.getKey().job() >> BITS == number)
        .map(each ->
            new HistoryCommand.Recorded(
                each.getKey().job(), each.getKey().due(), each.getValue().recordedAt()));
  }

  @Override
  public int purgeExecution(long job, Instant due, int limit) {
    int inputs = writer.dependencies().purge(job, due, due, limit);
    return inputs + purgeHistory(job, due, limit - inputs);
  }

  private int purgeHistory(long job, Instant due, int limit) {
    List<Tables.Try> attempts =
        tables.attempts(job, due, due).keySet().stream().limit(limit).toList();
    attempts.forEach(attempt -> writer.set(tables.attempts, attempt, null));
    writer.pastSpecs().removeUnused(job);
    Tables.ExecutionKey execution = new Tables.ExecutionKey(job, due);
    if (attempts.size() == limit || !tables.history.containsKey(execution)) {
      return attempts.size();
    }
    writer.set(tables.history, execution, null);
    return attempts.size() + 1;
  }

  @Override
  public List<Content> contents(NamespaceName name, int limit) {
    List<Content> found = new ArrayList<>();
    add(found, Content.Kind.QUEUE, name, tables.queues.keySet());
    add(found, Content.Kind.CALENDAR, name, tables.calendars.keySet());
    add(found, Content.Kind.SECRET, name, tables.secrets.keySet());
    tables.apiKeys.values().stream()
        .filter(key -> key.binding().namespaces().equals(Set.of(name.value())))
        .forEach(key -> found.add(new Content(Content.Kind.API_KEY, key.id())));
    return found.subList(0, Math.min(limit, found.size()));
  }

  private static void add(
      List<Content> found, Content.Kind kind, NamespaceName name, Set<String> all) {
    all.stream().filter(name::has).forEach(each -> found.add(new Content(kind, each)));
  }

  @Override
  public long nextCreate(NamespaceName name) {
    return tables.nextCreates.getOrDefault(name.value(), 0L);
  }

  @Override
  public void nextCreate(NamespaceName name, long micros) {
    writer.set(tables.nextCreates, name.value(), micros);
  }
}
