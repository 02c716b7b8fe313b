package io.scheduleddb.cli.connection;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// A path with its parameters, encoded piece by piece. It leads to the namespace that the user has
/// chosen, unless it says another one.
public final class RequestUrl {
  /// What the cluster has once, and no namespace for itself.
  private static final Set<String> OF_CLUSTER =
      Set.of("cluster", "debug", "deliveries", "namespaces", "session");

  private final StringBuilder text = new StringBuilder();
  private @Nullable String namespace;
  private boolean asked;

  private RequestUrl(@Nullable String namespace) {
    this.namespace = namespace;
  }

  /// Of segments, such as `jobs`, an id and `pause`.
  public static RequestUrl of(String... segments) {
    RequestUrl url = new RequestUrl(OF_CLUSTER.contains(segments[0]) ? Namespaces.DEFAULT : null);
    for (String segment : segments) {
      url.text.append('/').append(encoded(segment));
    }
    return url;
  }

  /// In this namespace, whichever the user has chosen.
  public RequestUrl in(String other) {
    namespace = Namespaces.checked(other);
    return this;
  }

  /// With a parameter; without it when its value is null.
  public RequestUrl with(String name, @Nullable Object value) {
    if (value != null) {
      text.append(asked ? '&' : '?').append(name).append('=').append(encoded(value.toString()));
      asked = true;
    }
    return this;
  }

  /// With a parameter for each of the values.
  public RequestUrl withAll(String name, List<String> values) {
    values.forEach(value -> with(name, value));
    return this;
  }

  /// The same with one parameter more.
  RequestUrl and(String name, @Nullable Object value) {
    RequestUrl copy = new RequestUrl(namespace);
    copy.text.append(text);
    copy.asked = asked;
    return copy.with(name, value);
  }

  boolean isOfChosenNamespace() {
    return namespace == null;
  }

  /// What follows the address of the server.
  ///
  /// @param chosen the namespace that the user has chosen
  String path(String chosen) {
    String in = namespace == null ? chosen : namespace;
    return in.equals(Namespaces.DEFAULT) ? text.toString() : "/namespaces/" + in + text;
  }

  private static String encoded(String value) {
    return URLEncoder.encode(value, StandardCharsets.UTF_8).replace("+", "%20");
  }
}
