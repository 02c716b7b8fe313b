package io.scheduleddb.identity;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.access.KeyBinding;
import io.scheduleddb.api.access.Scope;
import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// Parses `ROLES_FILE`, which is JSON:
///
/// ```json
/// {"support": {"members": ["/staff/support"], "scopes": ["read", "trigger"]},
///  "billing": {"scopes": ["read", "write"], "labels": {"team": "billing"}}}
/// ```
public final class RolesFileParser {
  private static final Set<String> FIELDS =
      Set.of("members", "scopes", "queues", "labels", "namespaces");

  private RolesFileParser() {}

  /// @throws IllegalArgumentException if the file is invalid; the message names the role
  public static Roles parse(String json) {
    List<Role> roles = new ArrayList<>();
    ConfigurationJson.read(json, "role").forEach((name, value) -> roles.add(role(name, value)));
    return Roles.with(roles);
  }

  private static Role role(String name, JsonValue value) {
    if (!(value instanceof JsonObject fields)) {
      throw refusal(name, "must be an object");
    }
    for (String field : fields.keySet()) {
      if (!FIELDS.contains(field)) {
        throw refusal(
            name,
            "has the unknown field \"" + field + "\"; expected one of " + new TreeSet<>(FIELDS));
      }
    }
    Set<Scope> scopes = new LinkedHashSet<>();
    texts(name, fields, "scopes").forEach(scope -> scopes.add(scope(name, scope)));
    if (scopes.isEmpty()) {
      throw refusal(name, "needs scopes: " + scopes());
    }
    boolean hasMembers = !JsonValue.NULL.equals(fields.getOrDefault("members", JsonValue.NULL));
    return new Role(
        name,
        hasMembers ? texts(name, fields, "members") : Set.of(name),
        scopes,
        new KeyBinding(
            new TreeSet<>(texts(name, fields, "queues")),
            labels(name, fields),
            namespaces(name, fields)));
  }

  private static SortedSet<String> namespaces(String role, JsonObject fields) {
    SortedSet<String> namespaces = new TreeSet<>(texts(role, fields, "namespaces"));
    for (String namespace : namespaces) {
      if (!NamespaceName.isValid(namespace) && !namespace.equals(KeyBinding.ALL)) {
        throw refusal(
            role,
            "has the namespace \""
                + namespace
                + "\", which must match "
                + NamespaceName.PATTERN
                + ", or be *");
      }
    }
    return namespaces;
  }

  private static Scope scope(String role, String text) {
    return Arrays.stream(Scope.values())
        .filter(scope -> scope.text().equals(text.toLowerCase(Locale.ROOT)))
        .findFirst()
        .orElseThrow(() ->
            refusal(role, "has the unknown scope \"" + text + "\"; expected one of " + scopes()));
  }

  private static String scopes() {
    return Arrays.stream(Scope.values()).map(Scope::text).collect(Collectors.joining(", "));
  }

  private static Set<String> texts(String role, JsonObject fields, String field) {
    JsonValue value = fields.getOrDefault(field, JsonValue.NULL);
    Set<String> texts = new LinkedHashSet<>();
    if (value instanceof JsonString one) {
      texts.add(one.getString());
    } else if (value instanceof JsonArray several
        && several.stream().allMatch(JsonString.class::isInstance)) {
      several.getValuesAs(JsonString::getString).forEach(texts::add);
    } else if (value.getValueType() != JsonValue.ValueType.NULL) {
      throw refusal(role, "must have a list of strings as \"" + field + "\"");
    }
    return texts;
  }

  private static SortedMap<String, String> labels(String role, JsonObject fields) {
    SortedMap<String, String> labels = new TreeMap<>();
    JsonValue value = fields.getOrDefault("labels", JsonValue.NULL);
    if (value instanceof JsonObject named) {
      for (Map.Entry<String, JsonValue> label : named.entrySet()) {
        if (!(label.getValue() instanceof JsonString text)) {
          throw refusal(role, "must have a string as label \"" + label.getKey() + "\"");
        }
        labels.put(label.getKey(), text.getString());
      }
    } else if (value.getValueType() != JsonValue.ValueType.NULL) {
      throw refusal(role, "must have \"labels\" as {\"name\": \"value\"}");
    }
    return labels;
  }

  private static IllegalArgumentException refusal(String role, String why) {
    return new IllegalArgumentException("the role \"" + role + "\" " + why);
  }
}
