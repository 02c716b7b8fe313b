package io.scheduleddb.manifests;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// A Deployment or StatefulSet, with accessors for its pod template.
record WorkloadManifest(Manifest manifest) {

  Manifest pod() {
    return manifest.parts("spec.template.spec").getFirst();
  }

  Map<String, String> labels() {
    return manifest.map("spec.template.metadata.labels");
  }

  boolean isSelectedBy(Map<String, String> labels) {
    return !labels.isEmpty() && labels().entrySet().containsAll(labels.entrySet());
  }

  List<Manifest> containers() {
    return pod().parts("containers.*");
  }

  /// Returns whether a container has a port with this name or number.
  boolean hasPort(String port) {
    return containers().stream()
        .flatMap(each ->
            Stream.of("name", "containerPort")
                .flatMap(field -> each.texts("ports.*." + field).stream()))
        .anyMatch(port::equals);
  }

  /// Returns the names of the volumes that can be mounted.
  List<String> volumes() {
    return Stream.concat(
            pod().texts("volumes.*.name").stream(),
            manifest.texts("spec.volumeClaimTemplates.*.metadata.name").stream())
        .toList();
  }

  @Override
  public String toString() {
    return manifest.toString();
  }
}
