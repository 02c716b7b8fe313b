package io.scheduleddb.api.secret;

import java.util.Arrays;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Masks the parts of a URL that are likely to be credentials. References to stored secrets stay.
public final class UrlMask {
  private static final String MASK = "********";

  /// Matches the name of a query parameter that carries a credential.
  private static final Pattern SENSITIVE_NAME =
      Pattern.compile("(?i)auth|token|secret|pass|pwd|key|sig|credential|jwt|session|^code$");

  private static final Pattern REFERENCE = Pattern.compile("\\{secret:[^}]+}");
  private static final Pattern OPAQUE = Pattern.compile("[\\w:.=%+-]{20,}");
  private static final Pattern HEX = Pattern.compile("\\p{XDigit}{32,}");

  private UrlMask() {}

  /// Masks the values of query parameters with a sensitive name, and every query value or path
  /// segment that looks like a random token, as in the webhook URLs of chat services.
  public static String of(String url) {
    String[] parts = url.split("\\?", 2);
    String[] segments = parts[0].split("/", -1);
    // The first three segments are the scheme, an empty string and the host.
    for (int i = 3; i < segments.length; i++) {
      segments[i] = isToken(segments[i]) ? MASK : segments[i];
    }
    String path = String.join("/", segments);
    return parts.length == 1
        ? path
        : Arrays.stream(parts[1].split("&", -1))
            .map(UrlMask::parameter)
            .collect(Collectors.joining("&", path + "?", ""));
  }

  private static String parameter(String parameter) {
    int equals = parameter.indexOf('=');
    String value = parameter.substring(equals + 1);
    boolean isSensitive =
        equals > 0 && SENSITIVE_NAME.matcher(parameter.substring(0, equals)).find();
    boolean isCredential =
        (isSensitive || isToken(value)) && !value.isEmpty() && !REFERENCE.matcher(value).matches();
    return isCredential ? parameter.substring(0, equals + 1) + MASK : parameter;
  }

  /// Returns whether text is long and is either hexadecimal or in mixed case.
  private static boolean isToken(String text) {
    return HEX.matcher(text).matches()
        || (OPAQUE.matcher(text).matches()
            && text.chars().anyMatch(Character::isUpperCase)
            && text.chars().anyMatch(Character::isLowerCase));
  }
}
