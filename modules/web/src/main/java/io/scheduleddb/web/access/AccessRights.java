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

/// What the sender of a request may do, and who that is.
///
/// @param name of the key or the person, or what stands for one
/// @param key its id; null: it isn't one that the cluster keeps
/// @param binding the jobs that it may see and change
public record AccessRights(
    String name, @Nullable String key, Set<Scope> scopes, KeyBinding binding) {
  /// Somebody without a key, where none is needed.
  static final AccessRights ANYONE =
      new AccessRights(
          "anyone", null, EnumSet.complementOf(EnumSet.of(Scope.ADMIN)), KeyBinding.NONE);

  /// Whoever has the administrator's key, or the token of the cluster.
  static final AccessRights ADMINISTRATOR =
      new AccessRights("administrator", null, EnumSet.allOf(Scope.class), KeyBinding.NONE);

  /// Whether it showed no key.
  public boolean isAnyone() {
    return equals(ANYONE);
  }

  /// Refuses what its key doesn't allow.
  public void require(Permission needed) {
    String objection = objection(needed);
    if (objection != null) {
      throw new ProblemException(Problem.Kind.FORBIDDEN, objection);
    }
  }

  /// The same with its queues as the cluster knows them.
  ///
  /// @param names what the name of a queue stands for in the namespaces that are asked about
  public AccessRights qualified(Function<String, Set<String>> names) {
    return binding.queues().isEmpty()
        ? this
        : new AccessRights(name, key, scopes, binding.qualified(names));
  }

  /// Whether it counts in a namespace; null: in all. One that names none counts in the default one
  /// alone, unless it is for everything.
  public boolean mayEnter(@Nullable NamespaceName namespace) {
    if (isAnyone() || binding.namespaces().contains(KeyBinding.ALL)) {
      return true;
    }
    return binding.namespaces().isEmpty()
        ? scopes.contains(Scope.ADMIN) || NamespaceName.DEFAULT.equals(namespace)
        : namespace != null && binding.namespaces().contains(namespace.value());
  }

  /// Returns the tenant whose share of a node's memory and request slots a request uses; null for
  /// no share. A key for some namespaces is one tenant, whichever path it requests. Operators, and
  /// clients without a key, are limited only within a team's namespace.
  ///
  /// @param in the namespace of the request; null: all
  public @Nullable String tenant(@Nullable NamespaceName in) {
    if (binding.isOfSomeNamespaces()) {
      return String.join(",", binding.namespaces());
    }
    if (isAnyone() || scopes.contains(Scope.ADMIN)) {
      return in == null || in.isDefault() ? null : in.value();
    }
    return namespaces().first();
  }

  /// Where it counts; `*`: in all.
  public SortedSet<String> namespaces() {
    return mayEnter(null)
        ? new TreeSet<>(Set.of(KeyBinding.ALL))
        : binding.namespaces().isEmpty()
            ? new TreeSet<>(Set.of(NamespaceName.DEFAULT.value()))
            : binding.namespaces();
  }

  /// Why its key doesn't allow something there; null when it does.
  @Nullable String objection(Permission needed, @Nullable NamespaceName namespace) {
    // What concerns all is in no namespace, and is refused below.
    boolean anywhere =
        needed == Permission.NONE || needed == Permission.NAMESPACES || needed.concernsAll();
    if (!anywhere && !mayEnter(namespace)) {
      return refusal(
          namespace == null
              ? "it doesn't count in all namespaces"
              : "it doesn't count in namespace \"" + namespace + "\"" + elsewhere());
    }
    String objection = objection(needed);
    return objection == null && needed == Permission.KEYS && !makesKeys(namespace)
        ? refusal("it isn't for everything, and a key that it makes could be")
        : objection;
  }

  /// Those that are made in the default namespace can be for all.
  private boolean makesKeys(@Nullable NamespaceName namespace) {
    return !binding.isBound()
        && !(NamespaceName.DEFAULT.equals(namespace) && binding.isOfSomeNamespaces());
  }

  private String elsewhere() {
    return binding.namespaces().isEmpty()
        ? ""
        : ", but in "
            + String.join(", ", binding.namespaces())
            + ": ask for /namespaces/"
            + binding.namespaces().first()
            + "/…";
  }

  /// Whether it may see what stands in the headers of jobs.
  public boolean seesHeaders() {
    return scopes.contains(Scope.WRITE) || scopes.contains(Scope.ADMIN);
  }

  static AccessRights of(Identity person) {
    return new AccessRights(person.name(), null, person.scopes(), person.binding());
  }

  static AccessRights of(ApiKey key) {
    return new AccessRights(key.name(), key.id(), key.scopes(), key.binding());
  }

  /// Why its key doesn't allow something; null when it does.
  @Nullable String objection(Permission needed) {
    Scope scope = needed.scope();
    if (scope != null && !scopes.contains(scope) && !scopes.contains(Scope.ADMIN)) {
      return refusal("it needs the scope " + scope.text());
    }
    if (needed.concernsAll() && binding.isOfSomeNamespaces()) {
      return refusal("it counts in some namespaces only, and this concerns all");
    }
    return needed.concernsAll() && binding.isBound()
        ? refusal("it covers only jobs with " + binding + ", and this concerns all")
        : null;
  }

  private String refusal(String why) {
    return key == null && !isAnyone()
        ? "the role of \"" + name + "\" doesn't allow this: " + why
        : "the API key \"" + name + "\" doesn't allow this: " + why;
  }
}
