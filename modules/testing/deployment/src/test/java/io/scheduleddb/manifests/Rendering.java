package io.scheduleddb.manifests;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;

/// The objects that one kustomization produces.
record Rendering(List<Manifest> manifests) {
  private static final Gson GSON = new GsonBuilder().serializeNulls().create();

  static Rendering of(String yaml) {
    LoaderOptions options = new LoaderOptions();
    options.setAllowDuplicateKeys(false);
    Yaml reader = new Yaml(new SafeConstructor(options));
    return new Rendering(
        StreamSupport.stream(reader.loadAll(yaml).spliterator(), false)
            .filter(Objects::nonNull)
            .map(each -> new Manifest(GSON.toJsonTree(each).getAsJsonObject()))
            .toList());
  }

  Stream<Manifest> all(String kind) {
    return manifests.stream().filter(each -> each.kind().equals(kind));
  }

  Optional<Manifest> maybe(String kind, String name) {
    return all(kind).filter(each -> each.name().equals(name)).findFirst();
  }

  Manifest get(String kind, String name) {
    return maybe(kind, name)
        .orElseThrow(() -> new AssertionError("no " + kind + " " + name + " in " + manifests));
  }

  /// Returns the ConfigMap with the nodes' settings, whose name can end in a hash.
  Manifest settings() {
    return get("ConfigMap", database().pod().text("containers.*.envFrom.*.configMapRef.name"));
  }

  /// Returns the Deployments and StatefulSets.
  List<WorkloadManifest> workloads() {
    return Stream.of("Deployment", "StatefulSet")
        .flatMap(this::all)
        .map(WorkloadManifest::new)
        .toList();
  }

  /// Returns the StatefulSet of Scheduled-DB.
  WorkloadManifest database() {
    return new WorkloadManifest(all("StatefulSet").findFirst().orElseThrow());
  }

  /// Returns the nodes' CPU `requests` or `limits`, in thousandths of a CPU.
  int cpuMillis(String kind) {
    return millis(database().containers().getFirst().text("resources." + kind + ".cpu"));
  }

  /// Returns the CPU use per node at which each autoscaler adds a node, in thousandths of a CPU.
  List<Integer> cpuTargetMillis() {
    return all("HorizontalPodAutoscaler")
        .flatMap(each -> each.parts("spec.metrics.*.resource.target").stream())
        .map(target ->
            target.text("type").equals("Utilization")
                ? target.number("averageUtilization") * cpuMillis("requests") / 100
                : millis(target.text("averageValue")))
        .toList();
  }

  private static int millis(String cpu) {
    return Integer.parseInt(cpu.replace("m", ""));
  }
}
