package io.scheduleddb.identity;

import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Parses `OIDC_ISSUERS_FILE`, which is JSON:
///
/// ```json
/// {"github": {"issuer": "https://token.actions.githubusercontent.com", "audience": "scheduled-db",
///             "rules": [{"claims": {"repository": "acme/billing"}, "role": "editor"}]}}
/// ```
public final class IssuersFileParser {
  private static final List<String> FIELDS =
      List.of(
          "issuer", "audience", "rules", "jwks_url", "jwks_file", "ca_file", "token_file", "proxy");

  private final String name;
  private final Roles roles;

  private IssuersFileParser(String name, Roles roles) {
    this.name = name;
    this.roles = roles;
  }

  /// @param roles the roles that rules may grant
  /// @throws IllegalArgumentException if the file is invalid; the message names the issuer
  public static List<MachineIssuer> parse(String json, Roles roles) {
    return ConfigurationJson.read(json, "issuer").entrySet().stream()
        .map(each -> new IssuersFileParser(each.getKey(), roles).issuer(each.getValue()))
        .toList();
  }

  private MachineIssuer issuer(JsonValue value) {
    if (!name.matches("[A-Za-z0-9._-]{1,64}")) {
      throw refusal("must have a name of 1 to 64 letters, digits, dots, hyphens or underscores");
    }
    JsonObject fields = object(value, FIELDS, "its definition");
    KeyLocation keys = keys(fields);
    Set<String> audiences = texts(fields.get("audience"), "\"audience\"");
    if (!(fields.get("rules") instanceof JsonArray rules) || rules.isEmpty()) {
      throw refusal("needs \"rules\": a list of objects with \"claims\" and \"role\"");
    }
    return new MachineIssuer(name, keys, audiences, rules.stream().map(this::rule).toList());
  }

  private KeyLocation keys(JsonObject fields) {
    String issuer = text(fields, "issuer");
    URI url = fields.containsKey("jwks_url") ? url(fields, "jwks_url") : null;
    Path file = file(fields, "jwks_file");
    Path token = file(fields, "token_file");
    if (url != null && file != null) {
      throw refusal("has both \"jwks_url\" and \"jwks_file\"; expected at most one");
    }
    if (url == null && file == null) {
      var _ = url(fields, "issuer");
    }
    if (token != null && url == null) {
      throw refusal(
          "has \"token_file\" without \"jwks_url\", the only URL that the token is sent to");
    }
    JsonValue proxy = fields.getOrDefault("proxy", JsonValue.TRUE);
    if (!proxy.equals(JsonValue.TRUE) && !proxy.equals(JsonValue.FALSE)) {
      throw refusal("has " + proxy + " as \"proxy\"; expected true or false");
    }
    return new KeyLocation(
        issuer, url, file, file(fields, "ca_file"), token, proxy.equals(JsonValue.TRUE));
  }

  private MachineIssuer.Rule rule(JsonValue value) {
    JsonObject fields = object(value, List.of("claims", "role"), "a rule");
    String role = text(fields, "role");
    if (roles.named(role) == null) {
      throw refusal(
          "grants the unknown role \"%s\"; expected one of %s"
              .formatted(role, roles.all().stream().map(Role::name).toList()));
    }
    if (!(fields.get("claims") instanceof JsonObject claims)
        || Set.of("iss", "aud").containsAll(claims.keySet())) {
      throw refusal("has a rule without \"claims\" that identify the caller, such as \"sub\"");
    }
    Map<String, Set<String>> accepted = new HashMap<>();
    claims.forEach((claim, values) -> accepted.put(claim, patterns(claim, values)));
    return new MachineIssuer.Rule(accepted, role);
  }

  private Set<String> patterns(String claim, JsonValue values) {
    Set<String> patterns = texts(values, "the claim \"" + claim + "\"");
    for (String pattern : patterns) {
      if (!pattern.matches("[^*]+\\*?")) {
        throw refusal(
            "has \"%s\" for the claim \"%s\"; expected a value, or a prefix followed by one *"
                .formatted(pattern, claim));
      }
    }
    return patterns;
  }

  private JsonObject object(JsonValue value, List<String> allowed, String what) {
    if (!(value instanceof JsonObject fields)) {
      throw refusal("must have an object as " + what);
    }
    for (String field : fields.keySet()) {
      if (!allowed.contains(field)) {
        throw refusal("has the unknown field \"" + field + "\"; expected one of " + allowed);
      }
    }
    return fields;
  }

  private Set<String> texts(@Nullable JsonValue value, String what) {
    List<JsonValue> values =
        value instanceof JsonArray several ? several : value == null ? List.of() : List.of(value);
    if (values.isEmpty() || !values.stream().allMatch(IssuersFileParser::isText)) {
      throw refusal("needs a string or a list of strings for " + what);
    }
    return values.stream().map(each -> ((JsonString) each).getString()).collect(Collectors.toSet());
  }

  private String text(JsonObject fields, String field) {
    if (!isText(fields.get(field))) {
      throw refusal("needs a string for \"" + field + "\"");
    }
    return fields.getString(field);
  }

  private static boolean isText(@Nullable JsonValue value) {
    return value instanceof JsonString text && !text.getString().isBlank();
  }

  private URI url(JsonObject fields, String field) {
    URI url = ProviderMetadata.url(text(fields, field));
    if (url == null) {
      throw refusal(
          "has %s as \"%s\"; expected an http or https URL".formatted(fields.get(field), field));
    }
    return url;
  }

  private @Nullable Path file(JsonObject fields, String field) {
    Path file = fields.containsKey(field) ? Path.of(text(fields, field)) : null;
    if (file != null && !Files.isReadable(file)) {
      throw refusal("has \"%s\" as \"%s\", which is not a readable file".formatted(file, field));
    }
    return file;
  }

  private IllegalArgumentException refusal(String why) {
    return new IllegalArgumentException("the issuer \"" + name + "\" " + why);
  }
}
