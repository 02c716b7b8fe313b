package io.scheduleddb.web.http;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.web.access.Permission;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// One operation of the API.
///
/// @param template the path, with `{name}` for each variable
/// @param route the method and the template, which together identify the endpoint
/// @param query the allowed query parameters; others are rejected
/// @param access the class of caller, which determines the limits that apply
/// @param permission the permission that the caller needs
/// @param effect what a request does unless it is a dry run
public record Endpoint(
    String method,
    String template,
    String route,
    Set<String> query,
    Access access,
    Permission permission,
    Effect effect,
    Action action) {

  /// The class of caller. Clients share a limit on concurrent requests. Nodes are exempt from it,
  /// so followers can still reach a leader that clients are flooding.
  enum Access {
    /// API clients.
    CLIENT,
    /// Anyone. These endpoints are exempt from the client limit and respond before the node is
    /// serving.
    FREE,
    /// Other nodes and cluster operators.
    CLUSTER
  }

  /// What a request does, which determines what it waits for.
  public enum Effect {
    /// It predicts or tries something, and stores nothing. The node catches up first, as for a
    /// read.
    DRY_RUN,
    /// It can't prevent or alter a call: it reads, adds work, or reports on work.
    KEEPS_WORK,
    /// It only lifts a pause or an alert, so its response doesn't wait: a client that timed out
    /// would repeat it, and get a conflict. It is dropped if its client has gone.
    RELEASES_WORK,
    /// It may cancel, pause, change or delete work, so its response waits at the [StopBarrier]. It
    /// is dropped if its client has gone. This is the default for every method but `GET`.
    MAY_STOP_WORK
  }

  /// Handles a request on its virtual thread. May block, and may throw a
  /// [io.scheduleddb.api.ProblemException].
  @FunctionalInterface
  public interface Action {
    ApiResponse respond(ApiRequest exchange);
  }

  public static Endpoint get(String template, Set<String> query, Action action) {
    return of("GET", template, query, Access.CLIENT, action);
  }

  public static Endpoint post(String template, Set<String> query, Action action) {
    return of("POST", template, query, Access.CLIENT, action);
  }

  public static Endpoint put(String template, Action action) {
    return of("PUT", template, Set.of(), Access.CLIENT, action);
  }

  public static Endpoint put(String template, Set<String> query, Action action) {
    return of("PUT", template, query, Access.CLIENT, action);
  }

  public static Endpoint patch(String template, Action action) {
    return of("PATCH", template, Set.of(), Access.CLIENT, action);
  }

  public static Endpoint delete(String template, Action action) {
    return of("DELETE", template, Set.of(), Access.CLIENT, action);
  }

  public static Endpoint delete(String template, Set<String> query, Action action) {
    return of("DELETE", template, query, Access.CLIENT, action);
  }

  /// Creates a `GET` endpoint that needs no permission and is available during startup.
  public static Endpoint free(String template, Action action) {
    return free(template, Set.of(), action);
  }

  public static Endpoint free(String template, Set<String> query, Action action) {
    return of("GET", template, query, Access.FREE, action);
  }

  /// Returns a copy that requires `other` instead of the default permission.
  public Endpoint needing(Permission other) {
    return new Endpoint(method, template, route, query, access, other, effect, action);
  }

  /// Returns a copy that has `other` instead of the default effect.
  public Endpoint that(Effect other) {
    return new Endpoint(method, template, route, query, access, permission, other, action);
  }

  /// Creates an endpoint that requires the cluster permission.
  public static Endpoint cluster(String method, String template, Action action) {
    return of(method, template, Set.of(), Access.CLUSTER, action);
  }

  public static Endpoint cluster(String method, String template, Set<String> query, Action action) {
    return of(method, template, query, Access.CLUSTER, action);
  }

  /// Returns what a request with these parameters does.
  Effect effect(QueryParameters parameters) {
    return query.contains("dry_run") && parameters.bool("dry_run") ? Effect.DRY_RUN : effect;
  }

  /// Returns whether a request can change stored data.
  boolean isWrite() {
    return !method.equals("GET") && permission != Permission.READ;
  }

  /// Returns whether the endpoint is available under `/namespaces/{name}`. Only lists are available
  /// across all namespaces.
  ///
  /// @param namespace null for all namespaces
  boolean isIn(@Nullable NamespaceName namespace) {
    if (namespace == null) {
      return permission == Permission.READ && method.equals("GET") && template.indexOf('{') < 0;
    }
    return !permission.concernsAll()
        && access != Access.CLUSTER
        && !template.startsWith("/namespaces");
  }

  private static Endpoint of(
      String method, String template, Set<String> query, Access access, Action action) {
    Permission permission =
        switch (access) {
          case CLIENT -> method.equals("GET") ? Permission.READ : Permission.WRITE;
          case FREE -> Permission.NONE;
          case CLUSTER -> Permission.CLUSTER;
        };
    Effect effect = method.equals("GET") ? Effect.KEEPS_WORK : Effect.MAY_STOP_WORK;
    return new Endpoint(
        method, template, method + " " + template, query, access, permission, effect, action);
  }
}
