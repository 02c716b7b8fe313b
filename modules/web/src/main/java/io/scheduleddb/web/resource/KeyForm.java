package io.scheduleddb.web.resource;

import static io.scheduleddb.web.json.Scalars.field;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.access.ApiKey;
import io.scheduleddb.api.access.KeyBinding;
import io.scheduleddb.api.access.Scope;
import io.scheduleddb.api.access.StandardRole;
import io.scheduleddb.api.service.ApiKeyService;
import io.scheduleddb.web.json.FieldErrors;
import io.scheduleddb.web.json.InvalidFieldException;
import io.scheduleddb.web.json.JsonInput;
import io.scheduleddb.web.json.ObjectReader;
import io.scheduleddb.web.json.ObjectReader.FieldReader;
import io.scheduleddb.web.json.Scalars;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// The parsed body of a request that creates or rotates an API key.
public final class KeyForm {
  private static final int MAX_QUEUES = 100;
  private static final Duration MAX_OVERLAP = Duration.ofDays(30);
  private static final Duration DEFAULT_OVERLAP = Duration.ofDays(1);

  static final Map<String, Scope> SCOPES = new LinkedHashMap<>();

  private static final Map<String, StandardRole> ROLES = new LinkedHashMap<>();

  static {
    for (StandardRole role : StandardRole.values()) {
      ROLES.put(role.text(), role);
    }
    for (Scope scope : Scope.values()) {
      SCOPES.put(scope.text(), scope);
    }
  }

  static final Map<String, FieldReader<KeyForm>> TABLE =
      Map.of(
          "name",
          field(in -> Scalars.word(in, ApiKey.MAX_NAME), (form, v) -> form.name = v),
          "scopes",
          field(
              in -> Scalars.list(in, SCOPES.size(), each -> Scalars.choice(each, SCOPES)),
              (form, v) -> form.scopes = v),
          "role",
          field(in -> Scalars.choice(in, ROLES), (form, v) -> form.role = v),
          "queues",
          field(in -> Scalars.list(in, MAX_QUEUES, Scalars::name), (form, v) -> form.queues = v),
          "labels",
          field(LabelFields::read, (form, v) -> form.labels = v),
          "namespaces",
          field(
              in -> Scalars.list(in, MAX_QUEUES, KeyForm::namespace),
              (form, v) -> form.namespaces = v),
          "expires_at",
          field(Scalars::instant, (form, v) -> form.expiresAt = v));

  static final Map<String, FieldReader<KeyForm>> ROTATION =
      Map.of(
          "overlap",
          field(
              in -> Scalars.duration(in, Duration.ZERO, MAX_OVERLAP),
              (form, v) -> form.overlap = v));

  private @Nullable String name;
  private List<Scope> scopes = List.of();
  private @Nullable StandardRole role;
  private List<String> queues = List.of();
  private Map<String, String> labels = Map.of();
  private List<String> namespaces = List.of();
  private @Nullable Instant expiresAt;
  private Duration overlap = DEFAULT_OVERLAP;

  /// Parses a request to create a key.
  ///
  /// @param namespace the request's namespace; unless it is `default`, the key is restricted to it
  public static ApiKeyService.Draft read(String json, Instant now, NamespaceName namespace) {
    KeyForm form = new KeyForm();
    FieldErrors errors = new FieldErrors();
    new ObjectReader<>(TABLE, Set.of()).readBody(json, form, errors);
    errors.require("name", form.name);
    if (form.role != null && !form.scopes.isEmpty()) {
      errors.add("/role", "can't be combined with scopes");
    }
    Set<Scope> scopes = form.role == null ? Set.copyOf(form.scopes) : form.role.scopes();
    errors.require("scopes", scopes.isEmpty() ? null : scopes);
    if (!namespace.isDefault() && !form.namespaces.isEmpty()) {
      errors.add(
          "/namespaces", "can't be set here: the path restricts the key to \"" + namespace + "\"");
    }
    KeyBinding everywhere =
        new KeyBinding(
            new TreeSet<>(form.queues), new TreeMap<>(form.labels), new TreeSet<>(form.namespaces));
    KeyBinding binding = namespace.isDefault() ? everywhere : everywhere.in(namespace);
    if (scopes.contains(Scope.ADMIN) && binding.isBound()) {
      errors.add("/scopes", "admin covers all jobs and can't be combined with queues or labels");
    }
    if (form.expiresAt != null && !form.expiresAt.isAfter(now)) {
      errors.add("/expires_at", "must be in the future");
    }
    errors.refuse();
    return new ApiKeyService.Draft(
        String.valueOf(form.name), EnumSet.copyOf(scopes), binding, form.expiresAt);
  }

  private static String namespace(JsonInput in) {
    String name = Scalars.text(in, NamespaceName.MAX_LENGTH);
    if (!NamespaceName.isValid(name) && !name.equals(KeyBinding.ALL)) {
      throw new InvalidFieldException("must match " + NamespaceName.PATTERN + ", or be *");
    }
    return name;
  }

  /// Parses how long the previous token stays valid after a rotation.
  public static Duration readOverlap(String json) {
    KeyForm form = new KeyForm();
    if (!json.isEmpty()) {
      FieldErrors errors = new FieldErrors();
      new ObjectReader<>(ROTATION, Set.of()).readBody(json, form, errors);
      errors.refuse();
    }
    return form.overlap;
  }
}
