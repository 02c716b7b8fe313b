package io.scheduleddb.web.http;

import io.scheduleddb.api.LeaseTokenMask;
import io.scheduleddb.api.NamespaceName;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A request path, split into a namespace and an endpoint path. `/namespaces/billing/jobs` is
/// `/jobs` in `billing`, and `/namespaces/-/jobs` is `/jobs` in all namespaces.
///
/// @param path the path without the namespace
/// @param namespace null for all namespaces
public record RequestPath(String path, @Nullable NamespaceName namespace) {
  private static final Pattern LEASE =
      Pattern.compile("^((?:/namespaces/[^/]+)?/leases/)(?!batch$)[^/]+");
  private static final String PREFIX = "/namespaces/";
  private static final String ALL = "-";

  static RequestPath of(String path) {
    int end = path.startsWith(PREFIX) ? path.indexOf('/', PREFIX.length()) : -1;
    if (end < 0) {
      return new RequestPath(path, NamespaceName.DEFAULT);
    }
    String name = path.substring(PREFIX.length(), end);
    String rest = path.substring(end);
    if (name.equals(ALL)) {
      return new RequestPath(rest, null);
    }
    return NamespaceName.isValid(name)
        ? new RequestPath(rest, new NamespaceName(name))
        : new RequestPath(path, NamespaceName.DEFAULT);
  }

  /// Returns the full API path of a resource in a namespace.
  ///
  /// @param local the path relative to the namespace
  public static String to(NamespaceName namespace, String local) {
    return namespace.isDefault() ? local : PREFIX + namespace + local;
  }

  /// Returns a path without lease tokens, for logs, traces and errors. The token of a lease route
  /// is found by its position, because it may be percent-encoded.
  static String masked(String path) {
    return LeaseTokenMask.mask(
        path.contains("/leases/") ? LEASE.matcher(path).replaceFirst("$1********") : path);
  }
}
