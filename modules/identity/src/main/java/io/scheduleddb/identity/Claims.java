package io.scheduleddb.identity;

import com.nimbusds.jwt.JWTClaimsSet;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Reads the claims of a token.
final class Claims {
  private static final List<String> NAMES = List.of("preferred_username", "email", "name", "sub");

  /// The claims whose value is a space-separated list (RFC 8693, section 4.2).
  private static final List<String> SCOPES = List.of("scope", "scp");

  private static final int MAX_QUOTED_VALUES = 10;
  private static final int MAX_QUOTED_CHARS = 300;
  private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Cs}]");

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

  /// Returns the strings in the claim at `path`, where dots select nested claims. A string claim
  /// counts as one value even if it contains spaces, such as the group "Wiki admin". Only `scope`
  /// and `scp` are split at spaces.
  static List<String> texts(JWTClaimsSet claims, String path) {
    Object value = inside(claims.getClaims(), path);
    return switch (value) {
      case null -> List.of();
      case Collection<?> several ->
          several.stream().filter(Objects::nonNull).map(Object::toString).toList();
      case String scopes when SCOPES.contains(path) -> List.of(scopes.split(" +"));
      default -> List.of(value.toString());
    };
  }

  private static @Nullable Object inside(Map<?, ?> claims, String path) {
    Object value = claims.get(path);
    // A name may contain dots itself, as in `kubernetes.io.namespace`.
    for (int dot = path.indexOf('.'); value == null && dot >= 0; dot = path.indexOf('.', dot + 1)) {
      if (claims.get(path.substring(0, dot)) instanceof Map<?, ?> inner) {
        value = inside(inner, path.substring(dot + 1));
      }
    }
    return value;
  }

  /// Returns whether the provider states that it hasn't verified the token's email address. Cognito
  /// sends the flag as a string.
  static boolean hasUnverifiedEmail(JWTClaimsSet claims) {
    return "false".equals(String.valueOf(claims.getClaim("email_verified")));
  }

  /// Formats values for a message. They may come from an unverified token, so their number, length
  /// and characters are restricted.
  static String quoted(Collection<String> values) {
    String shown =
        values.stream()
            .limit(MAX_QUOTED_VALUES)
            .map(Claims::quoted)
            .collect(Collectors.joining(", "));
    int omitted = values.size() - MAX_QUOTED_VALUES;
    return values.isEmpty() ? "missing" : omitted > 0 ? shown + " and " + omitted + " more" : shown;
  }

  static String quoted(String value) {
    return '"' + printable(value) + '"';
  }

  /// Truncates `text` and replaces its control characters.
  static String printable(String text) {
    String start =
        text.length() > MAX_QUOTED_CHARS ? text.substring(0, MAX_QUOTED_CHARS) + "…" : text;
    return UNPRINTABLE.matcher(start).replaceAll("?");
  }
}
