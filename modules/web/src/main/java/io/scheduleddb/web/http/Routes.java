package io.scheduleddb.web.http;

import io.scheduleddb.api.NamespaceName;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Finds the endpoint for a method and path.
///
/// This replaces Helidon's routing, which responds to a wrong method with 404. The table of
/// endpoints also provides the metric labels, and a test compares it with the OpenAPI file.
public final class Routes {
  private static final String BY_EXECUTION_ID = "/executions/{execution_id}";

  private final List<Resource> resources;

  /// Precomputed matches for paths without variables, which most requests use.
  private final Map<String, Match> fixed = new HashMap<>();

  public Routes(List<Endpoint> endpoints) {
    Map<String, Resource> byTemplate = new LinkedHashMap<>();
    for (Endpoint endpoint : endpoints) {
      byTemplate
          .computeIfAbsent(endpoint.template(), Resource::new)
          .byMethod
          .put(endpoint.method(), endpoint);
    }
    resources = List.copyOf(byTemplate.values());
    for (Resource resource : resources) {
      Match match = resource.template.indexOf('{') < 0 ? search(resource.template) : null;
      if (match != null) {
        fixed.put(resource.template, match);
      }
    }
  }

  /// Extracts the path from a request target and drops a trailing slash. Proxies send the absolute
  /// form (`http://host/path`), which servers must accept (RFC 9112, 3.2.2).
  static String path(String target) {
    int authority = target.startsWith("/") ? -1 : target.indexOf("://");
    int start = authority < 0 ? 0 : Math.max(target.indexOf('/', authority + 3), 0);
    int end = target.length() > start + 1 && target.endsWith("/") ? 1 : 0;
    return target.substring(start, target.length() - end);
  }

  /// Returns the match for a path, or null if there is none.
  @Nullable Match match(String path) {
    RequestPath requestPath = RequestPath.of(path);
    Match known = fixed.get(requestPath.path());
    Match found = known != null ? known : search(requestPath.path());
    return found == null || requestPath.path().equals(path)
        ? found
        : found.in(requestPath.namespace());
  }

  private @Nullable Match search(String path) {
    String[] segments = path.split("/", -1);
    List<Resource> matching = new ArrayList<>(2);
    for (Resource resource : resources) {
      if (resource.matches(segments)) {
        matching.add(resource);
      }
    }
    if (matching.size() > 1) {
      // A word such as `stats` is never an execution ID.
      matching.removeIf(Resource::isByExecutionId);
    }
    return matching.isEmpty() ? null : new Match(matching, segments);
  }

  /// The resources that match a path. There can be several: `/jobs/batch` also matches
  /// `/jobs/{id}`, because `batch` is also a valid job ID. Each method goes to the first resource
  /// in the table that supports it.
  static final class Match {
    private final List<Resource> matching;
    private final List<String> names;
    private final @Nullable NamespaceName namespace;

    /// Whether the path has a namespace prefix.
    private final boolean hasNamespacePrefix;

    private Match(
        List<Resource> matching,
        List<String> names,
        @Nullable NamespaceName namespace,
        boolean hasNamespacePrefix) {
      this.matching = matching;
      this.names = names;
      this.namespace = namespace;
      this.hasNamespacePrefix = hasNamespacePrefix;
    }

    private Match(List<Resource> matching, String[] segments) {
      this(matching, names(matching, segments), NamespaceName.DEFAULT, false);
    }

    private static List<String> names(List<Resource> matching, String[] segments) {
      for (Resource resource : matching) {
        if (resource.variables.length > 0) {
          return resource.names(segments);
        }
      }
      return List.of();
    }

    /// Returns this match in a namespace, or null if none of its endpoints is available there.
    private @Nullable Match in(@Nullable NamespaceName other) {
      Match match = new Match(matching, names, other, true);
      for (Resource resource : matching) {
        for (Endpoint endpoint : resource.byMethod.values()) {
          if (endpoint.isIn(other)) {
            return match;
          }
        }
      }
      return null;
    }

    /// Returns the request's namespace, or null for all namespaces.
    @Nullable NamespaceName namespace() {
      return namespace;
    }

    /// Returns the endpoint for a method, or null if there is none.
    @Nullable Endpoint endpoint(String method) {
      for (Resource resource : matching) {
        Endpoint endpoint = resource.endpoint(method);
        if (endpoint != null && isAvailable(endpoint)) {
          return endpoint;
        }
      }
      return null;
    }

    /// Returns the decoded path variables in order, such as a job ID and a scheduled time.
    List<String> names() {
      return names;
    }

    /// Returns the value of the `Allow` header.
    String allow() {
      Set<String> methods = methods();
      if (methods.contains("GET")) {
        methods.add("HEAD");
      }
      return String.join(", ", methods);
    }

    private boolean isAvailable(Endpoint endpoint) {
      return !hasNamespacePrefix || endpoint.isIn(namespace);
    }

    private Set<String> methods() {
      return matching.stream()
          .flatMap(resource -> resource.byMethod.values().stream())
          .filter(this::isAvailable)
          .map(Endpoint::method)
          .collect(Collectors.toCollection(TreeSet::new));
    }
  }

  /// The endpoints at one path template.
  private static final class Resource {
    private final String template;
    private final String[] parts;
    private final int[] variables;
    private final Map<String, Endpoint> byMethod = new LinkedHashMap<>();

    private Resource(String template) {
      this.template = template;
      this.parts = template.split("/", -1);
      this.variables =
          IntStream.range(1, parts.length).filter(i -> parts[i].startsWith("{")).toArray();
    }

    /// Returns the endpoint for a method, treating `HEAD` as `GET`.
    private @Nullable Endpoint endpoint(String method) {
      return byMethod.get(method.equals("HEAD") ? "GET" : method);
    }

    private boolean matches(String[] segments) {
      if (segments.length != parts.length) {
        return false;
      }
      for (int i = 1; i < parts.length; i++) {
        if (!parts[i].equals(segments[i]) && !parts[i].startsWith("{")) {
          return false;
        }
      }
      return true;
    }

    private boolean isByExecutionId() {
      return template.startsWith(BY_EXECUTION_ID);
    }

    /// An execution ID yields the same variables as the route by job, so both routes are
    /// authorized, audited and handled alike.
    private List<String> names(String[] segments) {
      if (isByExecutionId()) {
        String id = decoded(segments[variables[0]]);
        return List.of(ExecutionIds.localJob(id), id);
      }
      String[] names = new String[variables.length];
      for (int i = 0; i < names.length; i++) {
        names[i] = decoded(segments[variables[i]]);
      }
      return List.of(names);
    }

    private static String decoded(String segment) {
      if (segment.indexOf('%') < 0) {
        return segment;
      }
      try {
        return URLDecoder.decode(segment.replace("+", "%2B"), StandardCharsets.UTF_8);
      } catch (IllegalArgumentException e) {
        return segment;
      }
    }
  }
}
