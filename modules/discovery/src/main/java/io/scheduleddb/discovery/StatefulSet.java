package io.scheduleddb.discovery;

import jakarta.json.JsonObject;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The part of the cluster's StatefulSet that determines which nodes a scale-down has removed.
///
/// @param first the lowest ordinal, `spec.ordinals.start`
/// @param replicas the desired number of pods, `spec.replicas`
record StatefulSet(String name, int first, int replicas) {
  /// Kubernetes writes ordinals without leading zeros.
  private static final Pattern POD = Pattern.compile("(.+)-(0|[1-9]\\d{0,8})");

  /// Returns the name of the pod's StatefulSet, or empty if the pod's name has no ordinal.
  static Optional<String> nameFor(String pod) {
    Matcher matcher = POD.matcher(pod);
    return matcher.matches() ? Optional.of(matcher.group(1)) : Optional.empty();
  }

  /// Parses an `apps/v1` object. Returns empty if the set is being deleted or scaled to zero,
  /// because the whole cluster is then shutting down and no member should be removed.
  static Optional<StatefulSet> of(JsonObject object) {
    JsonObject metadata = object.getJsonObject("metadata");
    JsonObject spec = object.getJsonObject("spec");
    int replicas = spec.getInt("replicas", 0);
    if (replicas < 1 || metadata.containsKey("deletionTimestamp")) {
      return Optional.empty();
    }
    JsonObject ordinals = spec.getJsonObject("ordinals");
    int first = ordinals == null ? 0 : ordinals.getInt("start", 0);
    return Optional.of(new StatefulSet(metadata.getString("name"), first, replicas));
  }

  /// Returns the `nodes` whose ordinals are beyond the set's desired size.
  Set<String> gone(Set<String> nodes) {
    return nodes.stream().filter(this::isGone).collect(Collectors.toUnmodifiableSet());
  }

  private boolean isGone(String node) {
    Matcher matcher = POD.matcher(node);
    return matcher.matches()
        && matcher.group(1).equals(name)
        && Long.parseLong(matcher.group(2)) >= (long) first + replicas;
  }
}
