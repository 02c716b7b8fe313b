package io.scheduleddb.web.access;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.access.ApiKey;
import io.scheduleddb.api.access.Identity;
import io.scheduleddb.api.access.KeyBinding;
import io.scheduleddb.api.access.Scope;
import java.util.EnumSet;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The identity and permissions of a caller.
///
/// @param name the name of the API key or user, or a placeholder such as `anyone`
/// @param key the API key's ID; null if the caller didn't use a stored key
/// @param binding restricts the jobs that the caller can read and change
/// @param noRoleReason why a user's token grants no role; null for every other caller
public record AccessRights(
    String name,
    @Nullable String key,
    Set<Scope> scopes,
    KeyBinding binding,
    @Nullable String noRoleReason) {
  /// A caller who sent no key and doesn't need one.
  static final AccessRights ANYONE =
      new AccessRights(
          "anyone", null, EnumSet.complementOf(EnumSet.of(Scope.ADMIN)), KeyBinding.NONE);

  /// A caller with the administrator key or the cluster token.
  static final AccessRights ADMINISTRATOR =
      new AccessRights("administrator", null, EnumSet.allOf(Scope.class), KeyBinding.NONE);

  public AccessRights(String name, @Nullable String key, Set<Scope> scopes, KeyBinding binding) {
    this(name, key, scopes, binding, null);
  }

  /// Returns whether the caller is anonymous.
  public boolean isAnyone() {
    return equals(ANYONE);
  }

  /// Throws a [ProblemException] if the caller lacks the permission.
  public void require(Permission needed) {
    Problem rejectionReason = rejectionReason(needed);
    if (rejectionReason != null) {
      throw new ProblemException(rejectionReason);
    }
  }

  /// Returns a copy whose queue names are qualified with their namespaces.
  ///
  /// @param names maps a queue name to its qualified names in the request's namespaces
  public AccessRights qualified(Function<String, Set<String>> names) {
    return binding.queues().isEmpty()
        ? this
        : new AccessRights(name, key, scopes, binding.qualified(names), noRoleReason);
  }

  /// Returns whether the caller can access `namespace`, or all namespaces if it is null. A key that
  /// lists no namespaces can access only `default`, unless it has the admin scope.
  public boolean mayEnter(@Nullable NamespaceName namespace) {
    if (isAnyone() || binding.namespaces().contains(KeyBinding.ALL)) {
      return true;
    }
    return binding.namespaces().isEmpty()
        ? scopes.contains(Scope.ADMIN) || NamespaceName.DEFAULT.equals(namespace)
        : namespace != null && binding.namespaces().contains(namespace.value());
  }

  /// Returns the tenant to which a request is charged, or null if it is charged to none. Each
  /// tenant may use only a share of a node's memory and request slots. A key that is restricted to
  /// some namespaces always counts as the same tenant, whichever namespace it addresses. For an
  /// administrator or a client without a key, the tenant is the request's namespace, except that
  /// requests for `default` or for all namespaces have no tenant.
  ///
  /// @param requested the request's namespace; null for all namespaces
  public @Nullable String tenant(@Nullable NamespaceName requested) {
    if (binding.isOfSomeNamespaces()) {
      return String.join(",", binding.namespaces());
    }
    if (isAnyone() || scopes.contains(Scope.ADMIN)) {
      return requested == null || requested.isDefault() ? null : requested.value();
    }
    return namespaces().first();
  }

  /// Returns the namespaces that the caller can access; `*` means all.
  public SortedSet<String> namespaces() {
    return mayEnter(null)
        ? new TreeSet<>(Set.of(KeyBinding.ALL))
        : binding.namespaces().isEmpty()
            ? new TreeSet<>(Set.of(NamespaceName.DEFAULT.value()))
            : binding.namespaces();
  }

  /// Returns why the caller lacks the permission in `namespace`, or null if they have it.
  @Nullable Problem rejectionReason(Permission needed, @Nullable NamespaceName namespace) {
    // Cluster-wide permissions belong to no namespace and are checked below.
    boolean anywhere =
        needed == Permission.NONE || needed == Permission.NAMESPACES || needed.concernsAll();
    if (!anywhere && !mayEnter(namespace)) {
      String which =
          namespace == null
              ? "some namespaces"
              : "namespace \"" + namespace + "\"" + namespaceHint();
      return Problem.of(Problem.Code.NAMESPACE_NOT_ALLOWED, detail("it has no access to " + which));
    }
    Problem rejectionReason = rejectionReason(needed);
    return rejectionReason == null && needed == Permission.KEYS && !mayManageKeys(namespace)
        ? refusal("it is restricted, so it could manage keys with more access than its own")
        : rejectionReason;
  }

  /// Returns whether the caller may manage the keys of `namespace`. A caller that is restricted to
  /// some namespaces may not manage those of `default`, because a key that is created there can
  /// grant access to all namespaces.
  private boolean mayManageKeys(@Nullable NamespaceName namespace) {
    return !binding.isBound()
        && !(NamespaceName.DEFAULT.equals(namespace) && binding.isOfSomeNamespaces());
  }

  private String namespaceHint() {
    return binding.namespaces().isEmpty()
        ? ""
        : ", only to "
            + String.join(", ", binding.namespaces())
            + "; use /namespaces/"
            + binding.namespaces().first()
            + "/…";
  }

  /// Returns whether the caller may see confidential header values of jobs, which requires the
  /// `admin` scope, or both `read` and `write`.
  public boolean seesHeaders() {
    return (mayRead() && scopes.contains(Scope.WRITE)) || scopes.contains(Scope.ADMIN);
  }

  /// Returns whether the caller can learn the payload of any job, by reading or redirecting it.
  public boolean seesPayloads() {
    return mayRead() || scopes.contains(Scope.WRITE);
  }

  /// Returns whether the caller may read jobs.
  public boolean mayRead() {
    return scopes.contains(Scope.READ) || scopes.contains(Scope.ADMIN);
  }

  static AccessRights of(Identity person) {
    return new AccessRights(
        person.name(), null, person.scopes(), person.binding(), person.noRoleReason());
  }

  static AccessRights of(ApiKey key) {
    return new AccessRights(key.name(), key.id(), key.scopes(), key.binding());
  }

  /// Returns why the caller lacks the permission, or null if they have it.
  @Nullable Problem rejectionReason(Permission needed) {
    Scope scope = needed.scope();
    if (scope != null && !scopes.contains(scope) && !scopes.contains(Scope.ADMIN)) {
      return Problem.of(Problem.Code.SCOPE_MISSING, detail("it needs the scope " + scope.text()));
    }
    if (needed.concernsAll() && binding.isOfSomeNamespaces()) {
      return refusal("it is restricted to some namespaces, but this request applies to all");
    }
    return needed.concernsAll() && binding.isBound()
        ? refusal("it covers only jobs with " + binding + ", but this request applies to all jobs")
        : null;
  }

  private Problem refusal(String why) {
    return Problem.of(Problem.Kind.FORBIDDEN, detail(why));
  }

  private String detail(String why) {
    if (noRoleReason != null) {
      return "the user \"" + name + "\" has no role: " + noRoleReason;
    }
    return key == null && !isAnyone()
        ? "the role of \"" + name + "\" doesn't allow this: " + why
        : "the API key \"" + name + "\" doesn't allow this: " + why;
  }
}
