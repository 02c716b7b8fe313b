package io.scheduleddb.testkit.receiver;

import java.util.List;
import java.util.Map;

/// A span that a [Collector] received.
///
/// @param parent the parent's id, or empty for a root span
/// @param attributes the attribute values as text, by name
/// @param resource the attributes of the OpenTelemetry resource that produced the span
public record CollectedSpan(
    String name,
    String trace,
    String id,
    String parent,
    String kind,
    long startNanos,
    long endNanos,
    boolean failed,
    Map<String, String> attributes,
    List<Link> links,
    Map<String, String> resource) {

  /// A link to another span.
  public record Link(String trace, String span, Map<String, String> attributes) {}

  public CollectedSpan {
    attributes = Map.copyOf(attributes);
    links = List.copyOf(links);
    resource = Map.copyOf(resource);
  }

  /// Returns an attribute's value, or an empty string if it is absent.
  public String attribute(String name) {
    return attributes.getOrDefault(name, "");
  }

  /// Returns whether this span is a child of `other`.
  public boolean isChildOf(CollectedSpan other) {
    return trace.equals(other.trace) && parent.equals(other.id);
  }

  /// Returns whether this span links to `other`.
  public boolean isLinkedTo(CollectedSpan other) {
    return links.stream()
        .anyMatch(link -> link.trace.equals(other.trace) && link.span.equals(other.id));
  }
}
