package io.scheduleddb.cli.connection;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// A URL path and query, with each component encoded. It addresses the user's selected namespace
/// unless another is set.
public final class RequestUrl {
  /// The resources that belong to the cluster rather than to a namespace.
  private static final Set<String> OF_CLUSTER =
      Set.of("cluster", "debug", "deliveries", "namespaces", "session");

  private final StringBuilder text = new StringBuilder();
  private @Nullable String namespace;
  private boolean asked;

  private RequestUrl(@Nullable String namespace) {
    this.namespace = namespace;
  }

  /// Returns a URL with these path segments, such as `jobs`, an ID and `pause`.
  public static RequestUrl of(String... segments) {
    RequestUrl url = new RequestUrl(OF_CLUSTER.contains(segments[0]) ? Namespaces.DEFAULT : null);
    for (String segment : segments) {
      url.text.append('/').append(encoded(segment));
    }
    return url;
  }

  /// Addresses this namespace instead of the selected one.
  public RequestUrl in(String other) {
    namespace = Namespaces.checked(other);
    return this;
  }

  /// Adds a query parameter, unless its value is null.
  public RequestUrl with(String name, @Nullable Object value) {
    if (value != null) {
      text.append(asked ? '&' : '?').append(name).append('=').append(encoded(value.toString()));
      asked = true;
    }
    return this;
  }

  /// Adds a query parameter for each value.
  public RequestUrl withAll(String name, List<String> values) {
    values.forEach(value -> with(name, value));
    return this;
  }

  /// Returns a copy with one more query parameter.
  RequestUrl and(String name, @Nullable Object value) {
    RequestUrl copy = new RequestUrl(namespace);
    copy.text.append(text);
    copy.asked = asked;
    return copy.with(name, value);
  }

  boolean isOfChosenNamespace() {
    return namespace == null;
  }

  /// Returns the path and query to append to the server's URL.
  ///
  /// @param chosen the user's selected namespace
  String path(String chosen) {
    String in = namespace == null ? chosen : namespace;
    return in.equals(Namespaces.DEFAULT) ? text.toString() : "/namespaces/" + in + text;
  }

  private static String encoded(String value) {
    return URLEncoder.encode(value, StandardCharsets.UTF_8).replace("+", "%20");
  }
}
