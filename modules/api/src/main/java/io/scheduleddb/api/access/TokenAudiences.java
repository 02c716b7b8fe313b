package io.scheduleddb.api.access;

import io.scheduleddb.api.NamespaceName;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The operator's assignment of token audiences to namespaces. Listing an audience reserves it for
/// the namespaces that it is assigned to: jobs in other namespaces get no token for that audience.
public final class TokenAudiences {
  /// No audience is assigned.
  public static final TokenAudiences NONE = new TokenAudiences(Map.of());

  /// The wildcard. In place of a namespace, it matches all namespaces. In place of an audience, it
  /// matches all audiences that aren't reserved.
  private static final String ANY = "*";

  /// Maps each normalized audience to the namespaces that may use it.
  private final Map<String, Set<String>> owners;

  private TokenAudiences(Map<String, Set<String>> owners) {
    this.owners = owners;
  }

  /// Parses comma-separated pairs, such as `billing=https://pay.example.com,shop=api://shop`.
  ///
  /// @throws IllegalArgumentException if a pair is malformed
  public static TokenAudiences parse(String text) {
    Map<String, Set<String>> owners = new HashMap<>();
    for (String pair : text.split(",", -1)) {
      String[] parts = pair.split("=", 2);
      String namespace = parts[0].strip();
      if (parts.length < 2
          || parts[1].isBlank()
          || !(namespace.equals(ANY) || NamespaceName.isValid(namespace))) {
        throw new IllegalArgumentException("\"" + pair + "\" isn't NAMESPACE=AUDIENCE");
      }
      String audience = normalized(parts[1]);
      if (audience.contains(ANY) && !audience.equals(ANY)) {
        throw new IllegalArgumentException("\"" + pair + "\" has a * within its audience");
      }
      owners.computeIfAbsent(audience, _ -> new HashSet<>()).add(namespace);
    }
    return new TokenAudiences(owners);
  }

  /// Returns whether the operator has allowed `namespace` to use `audience`.
  public boolean isAssigned(String audience, NamespaceName namespace) {
    Set<String> namespaces =
        owners.getOrDefault(normalized(audience), owners.getOrDefault(ANY, Set.of()));
    return namespaces.contains(ANY) || namespaces.contains(namespace.value());
  }

  /// Returns why jobs in `namespace` get no token for `audience`, or null if the audience isn't
  /// reserved for other namespaces.
  public @Nullable String rejectionReason(String audience, NamespaceName namespace) {
    return owners.containsKey(normalized(audience)) && !isAssigned(audience, namespace)
        ? "TOKEN_AUDIENCES doesn't assign the oidc_audience \"%s\" to namespace \"%s\""
            .formatted(audience, namespace)
        : null;
  }

  /// Converts an audience to lowercase and removes trailing slashes. Some token verifiers ignore
  /// these differences, so such variants must count as the same audience.
  private static String normalized(String audience) {
    String text = audience.strip().toLowerCase(Locale.ROOT);
    int end = text.length();
    while (end > 1 && text.charAt(end - 1) == '/') {
      end--;
    }
    return text.substring(0, end);
  }
}
