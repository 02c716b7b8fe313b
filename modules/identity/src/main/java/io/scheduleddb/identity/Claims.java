package io.scheduleddb.identity;

import com.nimbusds.jwt.JWTClaimsSet;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Reads the claims of a token.
final class Claims {
  private static final List<String> NAMES = List.of("preferred_username", "email", "name", "sub");

  /// The claims whose value is a space-separated list (RFC 8693, section 4.2).
  private static final List<String> SCOPES = List.of("scope", "scp");

  private Claims() {}

  /// Returns a display name for the token's subject.
  static String name(JWTClaimsSet claims) {
    return NAMES.stream()
        .map(claims::getClaim)
        .filter(String.class::isInstance)
        .map(String.class::cast)
        .filter(name -> !name.isBlank())
        .findFirst()
        .orElse("unnamed user");
  }

  /// Returns the strings in the claim at `path`, where dots select nested claims. A single string
  /// is one value, such as the group "Wiki admin", unless the claim is a list of scopes.
  static List<String> texts(JWTClaimsSet claims, String path) {
    Object claim = claims.getClaim(path);
    Object value = claim == null ? inside(claims.getClaims(), path) : claim;
    return switch (value) {
      case null -> List.of();
      case Collection<?> several ->
          several.stream().filter(Objects::nonNull).map(Object::toString).toList();
      case String scopes when SCOPES.contains(path) -> List.of(scopes.split(" +"));
      default -> List.of(value.toString());
    };
  }

  private static @Nullable Object inside(Map<?, ?> claims, String path) {
    int dot = path.indexOf('.');
    if (dot < 0) {
      return claims.get(path);
    }
    return claims.get(path.substring(0, dot)) instanceof Map<?, ?> inner
        ? inside(inner, path.substring(dot + 1))
        : null;
  }
}
