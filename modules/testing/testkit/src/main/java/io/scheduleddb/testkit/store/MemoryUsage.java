package io.scheduleddb.testkit.store;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.namespace.Usage;
import io.scheduleddb.api.store.StoredSize;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Computes the usage of namespaces by scanning the tables. It keeps no counters, so it is also the
/// reference against which the counters of the SQLite store are tested.
record MemoryUsage(Tables tables) {
  Usage usage(NamespaceName name) {
    Map<Usage.Kind, Long> bytes = new EnumMap<>(Usage.Kind.class);
    for (Usage.Kind kind : Usage.Kind.values()) {
      bytes.put(kind, sizes(name, kind).mapToLong(LongSupplier::getAsLong).sum());
    }
    return new Usage(bytes);
  }

  long items(NamespaceName name, Usage.Kind kind) {
    return sizes(name, kind).count();
  }

  List<NamespaceName> largest(Usage.@Nullable Kind kind, int limit) {
    Map<String, Long> bytes = new TreeMap<>();
    Stream.concat(tables.namespaces.keySet().stream(), Stream.of(NamespaceName.DEFAULT.value()))
        .forEach(name -> {
          Usage usage = usage(new NamespaceName(name));
          bytes.put(name, kind == null ? usage.total() : usage.bytes(kind));
        });
    return bytes.entrySet().stream()
        .filter(each -> each.getValue() > 0)
        .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
        .limit(limit)
        .map(each -> new NamespaceName(each.getKey()))
        .toList();
  }

  /// Returns the size of each item. Sizes are computed lazily, because callers that only count the
  /// items don't need them.
  private Stream<LongSupplier> sizes(NamespaceName name, Usage.Kind kind) {
    long number =
        name.isDefault()
            ? 0
            : tables.numbers.getOrDefault(name.value(), -1L) >> MemoryNamespaces.BITS;
    Predicate<Long> owned = job -> job >> MemoryNamespaces.BITS == number;
    return switch (kind) {
      case JOBS -> sizes(tables.jobs, owned, job -> tables.size(job.spec()));
      case HISTORY ->
          Stream.of(
                  pastSpecSizes(owned),
                  inputSizes(owned),
                  sizes(
                      tables.keyLimits,
                      key -> name.has(key.substring(0, key.indexOf(' '))),
                      StoredSize::of),
                  sizes(
                      tables.history,
                      it -> owned.test(it.job()),
                      end -> StoredSize.ofOutcome(end.reason())),
                  sizes(tables.attempts, it -> owned.test(it.execution().job()), StoredSize::of))
              .flatMap(sizes -> sizes);
      case CALENDARS -> sizes(tables.calendars, name::has, StoredSize::of);
      case SECRETS -> sizes(tables.secrets, name::has, StoredSize::of);
      case QUEUES -> sizes(tables.queues, name::has, StoredSize::of);
      case KEYS ->
          tables.apiKeys.values().stream()
              .filter(key -> key.binding().owner().equals(name))
              .map(key -> () -> StoredSize.of(key));
    };
  }

  private Stream<LongSupplier> inputSizes(Predicate<Long> owned) {
    return tables.dependencies.inputs.entrySet().stream()
        .filter(each -> owned.test(each.getKey().execution().job()))
        .map(each -> () -> StoredSize.ofInput(each.getKey().name(), each.getValue().text()));
  }

  private Stream<LongSupplier> pastSpecSizes(Predicate<Long> owned) {
    return tables.pastSpecs.entrySet().stream()
        .filter(each -> owned.test(each.getKey()))
        .flatMap(each -> each.getValue().stream())
        .map(past -> () -> tables.size(past.spec()));
  }

  private static <K, V> Stream<LongSupplier> sizes(
      Map<K, V> table, Predicate<K> owned, ToLongFunction<V> size) {
    return table.entrySet().stream()
        .filter(each -> owned.test(each.getKey()))
        .map(each -> () -> size.applyAsLong(each.getValue()));
  }
}
