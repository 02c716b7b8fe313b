package io.scheduleddb.manifests;

import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Computes a container's environment as the kubelet does.
final class PodEnvironment {
  private static final Pattern VARIABLE = Pattern.compile("\\$\\(([^)]+)\\)");

  private PodEnvironment() {}

  /// Returns the variables of the pod with this ordinal.
  ///
  /// @param secrets the values of manually created Secrets, by key
  static Map<String, String> of(Rendering rendering, int ordinal, Map<String, String> secrets) {
    Manifest set = rendering.database().manifest();
    Manifest container = rendering.database().containers().getFirst();
    Map<String, String> fields =
        Map.of(
            "metadata.name",
            set.name() + "-" + ordinal,
            "metadata.namespace",
            set.text("metadata.namespace"));
    Map<String, String> all = new HashMap<>();
    for (String name : container.texts("envFrom.*.configMapRef.name")) {
      all.putAll(rendering.get("ConfigMap", name).map("data"));
    }
    Map<String, String> before = new HashMap<>();
    for (Manifest each : container.parts("env.*")) {
      if (each.maybe("valueFrom.secretKeyRef.optional").isPresent()
          && !secrets.containsKey(each.text("valueFrom.secretKeyRef.key"))) {
        continue;
      }
      String value =
          each.maybe("valueFrom.fieldRef.fieldPath")
              .map(fields::get)
              .or(() -> each.maybe("valueFrom.secretKeyRef.key").map(secrets::get))
              .orElseGet(() -> expand(each.text("value"), before));
      before.put(each.text("name"), value);
    }
    all.putAll(before);
    return all;
  }

  /// Leaves references to unknown variables unchanged.
  private static String expand(String value, Map<String, String> before) {
    return VARIABLE
        .matcher(value)
        .replaceAll(
            found -> Matcher.quoteReplacement(before.getOrDefault(found.group(1), found.group())));
  }
}
