package io.scheduleddb.api.access;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.job.JobSpec;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The jobs that an API key can access. A job must be in one of the binding's queues and have all
/// of the binding's labels.
///
/// @param queues empty for any queue
/// @param namespaces the namespaces in which it applies; [#ALL] for every namespace; empty if
///   unspecified
public record KeyBinding(
    SortedSet<String> queues, SortedMap<String, String> labels, SortedSet<String> namespaces) {
  /// The wildcard for all namespaces.
  public static final String ALL = "*";

  /// No restriction: covers every job.
  public static final KeyBinding NONE =
      new KeyBinding(new TreeSet<>(), new TreeMap<>(), new TreeSet<>());

  public KeyBinding {
    queues = Collections.unmodifiableSortedSet(new TreeSet<>(queues));
    labels = Collections.unmodifiableSortedMap(new TreeMap<>(labels));
    namespaces = Collections.unmodifiableSortedSet(new TreeSet<>(namespaces));
  }

  /// Returns a copy that is restricted to one namespace.
  public KeyBinding in(NamespaceName namespace) {
    return new KeyBinding(queues, labels, new TreeSet<>(Set.of(namespace.value())));
  }

  /// Returns a copy with qualified queue names.
  ///
  /// @param names maps a queue name to its qualified names in the requested namespaces
  public KeyBinding qualified(Function<String, Set<String>> names) {
    SortedSet<String> all = new TreeSet<>();
    queues.forEach(queue -> all.addAll(names.apply(queue)));
    return new KeyBinding(all, labels, namespaces);
  }

  /// Returns the namespace that a key with this binding belongs to. If the binding names exactly
  /// one namespace, that is the owner. Otherwise the owner is the default namespace.
  public NamespaceName owner() {
    return namespaces.size() == 1 && !namespaces.contains(ALL)
        ? new NamespaceName(namespaces.first())
        : NamespaceName.DEFAULT;
  }

  /// Returns whether the binding is restricted to specific namespaces.
  public boolean isOfSomeNamespaces() {
    return !namespaces.isEmpty() && !namespaces.contains(ALL);
  }

  /// Returns whether the binding restricts access by queue or label.
  public boolean isBound() {
    return !queues.isEmpty() || !labels.isEmpty();
  }

  public boolean covers(JobSpec spec) {
    return covers(spec.placement().queue(), spec.labels());
  }

  /// Returns whether the binding covers a job with the given queue and labels.
  public boolean covers(@Nullable String queue, Map<String, String> jobLabels) {
    return (queues.isEmpty() || (queue != null && queues.contains(queue)))
        && jobLabels.entrySet().containsAll(labels.entrySet());
  }

  /// Returns a description for messages, such as `queue "mail", label team:billing`.
  @Override
  public String toString() {
    StringBuilder text = new StringBuilder();
    if (!queues.isEmpty()) {
      text.append(queues.size() == 1 ? "queue \"" : "one of the queues \"")
          .append(
              String.join("\", \"", queues.stream().map(NamespaceName::local).distinct().toList()))
          .append('"');
    }
    labels.forEach((name, value) ->
        text.append(text.isEmpty() ? "" : ", ")
            .append("label ")
            .append(name)
            .append(':')
            .append(value));
    return text.toString();
  }
}
