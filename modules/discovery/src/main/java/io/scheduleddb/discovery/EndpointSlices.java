package io.scheduleddb.discovery;

import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// The endpoints of a service, collected from its EndpointSlices (`discovery.k8s.io/v1`). Not
/// thread-safe.
///
/// Unready endpoints are included: a node cannot become ready until its peers have found it.
///
/// An endpoint with a host name is identified by its DNS name, which outlives the pod. Other
/// endpoints are identified by their IP address.
final class EndpointSlices {
  private static final String PORT_NAME = "http";

  private final String suffix;
  private final int port;
  private final Map<String, Set<String>> peers = new HashMap<>();

  /// @param suffix the domain that is appended to an endpoint's host name
  /// @param port the port to use if a slice has no port named `http`
  EndpointSlices(String suffix, int port) {
    this.suffix = suffix;
    this.port = port;
  }

  /// Replaces all known slices.
  void replace(List<JsonObject> slices) {
    peers.clear();
    slices.forEach(this::put);
  }

  void put(JsonObject slice) {
    peers.put(nameOf(slice), peersIn(slice));
  }

  void remove(JsonObject slice) {
    peers.remove(nameOf(slice));
  }

  Set<String> peers() {
    Set<String> all = new LinkedHashSet<>();
    peers.values().forEach(all::addAll);
    return Collections.unmodifiableSet(all);
  }

  /// Returns the objects in the array `name`. Kubernetes sends an empty array as null or omits it.
  static List<JsonObject> objects(JsonObject parent, String name) {
    return parent.get(name) instanceof JsonArray array
        ? array.getValuesAs(JsonValue::asJsonObject)
        : List.of();
  }

  private static String nameOf(JsonObject slice) {
    return slice.getJsonObject("metadata").getString("name");
  }

  private Set<String> peersIn(JsonObject slice) {
    int http =
        objects(slice, "ports").stream()
            .filter(each -> each.getString("name", "").equals(PORT_NAME))
            .mapToInt(each -> each.getInt("port", port))
            .findFirst()
            .orElse(port);
    Set<String> found = new LinkedHashSet<>();
    objects(slice, "endpoints").stream()
        .flatMap(this::hosts)
        .forEach(host -> found.add(new HostPort(host, http).toString()));
    return found;
  }

  private Stream<String> hosts(JsonObject endpoint) {
    String name = endpoint.getString("hostname", "");
    if (!name.isEmpty()) {
      return Stream.of(name + suffix);
    }
    return endpoint.get("addresses") instanceof JsonArray addresses
        ? addresses.getValuesAs(JsonString::getString).stream()
        : Stream.empty();
  }
}
