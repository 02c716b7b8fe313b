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

/// Which jobs an API key covers: those in one of its queues that have all of its labels.
///
/// @param queues empty: whatever their queue
/// @param namespaces where it counts; [#ALL]: everywhere; empty: it doesn't say
public record KeyBinding(
    SortedSet<String> queues, SortedMap<String, String> labels, SortedSet<String> namespaces) {
  /// Stands for each namespace.
  public static final String ALL = "*";

  /// Every job.
  public static final KeyBinding NONE = new KeyBinding(new TreeSet<>(), new TreeMap<>());

  /// One that says nothing of namespaces.
  public KeyBinding(SortedSet<String> queues, SortedMap<String, String> labels) {
    this(queues, labels, new TreeSet<>());
  }

  public KeyBinding {
    queues = Collections.unmodifiableSortedSet(new TreeSet<>(queues));
    labels = Collections.unmodifiableSortedMap(new TreeMap<>(labels));
    namespaces = Collections.unmodifiableSortedSet(new TreeSet<>(namespaces));
  }

  /// The same, in one namespace only.
  public KeyBinding in(NamespaceName namespace) {
    return new KeyBinding(queues, labels, new TreeSet<>(Set.of(namespace.value())));
  }

  /// The same with its queues as the cluster knows them.
  ///
  /// @param names what the name of a queue stands for in the namespaces that are asked about
  public KeyBinding qualified(Function<String, Set<String>> names) {
    SortedSet<String> all = new TreeSet<>();
    queues.forEach(queue -> all.addAll(names.apply(queue)));
    return new KeyBinding(all, labels, namespaces);
  }

  /// Returns the namespace that a key with this binding belongs to: the only one that it names,
  /// otherwise the default namespace.
  public NamespaceName owner() {
    return namespaces.size() == 1 && !namespaces.contains(ALL)
        ? new NamespaceName(namespaces.first())
        : NamespaceName.DEFAULT;
  }

  /// Whether it names namespaces, and not all.
  public boolean isOfSomeNamespaces() {
    return !namespaces.isEmpty() && !namespaces.contains(ALL);
  }

  /// Whether it leaves out any job of a namespace in which it counts.
  public boolean isBound() {
    return !queues.isEmpty() || !labels.isEmpty();
  }

  public boolean covers(JobSpec spec) {
    return covers(spec.placement().queue(), spec.labels());
  }

  /// Whether it covers a job that is in `queue` and has these labels.
  public boolean covers(@Nullable String queue, Map<String, String> others) {
    return (queues.isEmpty() || (queue != null && queues.contains(queue)))
        && others.entrySet().containsAll(labels.entrySet());
  }

  /// As a message names it: `queue "mail", label team:billing`.
  @Override
  public String toString() {
    StringBuilder text = new StringBuilder();
    if (!queues.isEmpty()) {
      text.append(queues.size() == 1 ? "queue \"" : "one of the queues \"")
          .append(String.join("\", \"", queues))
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
