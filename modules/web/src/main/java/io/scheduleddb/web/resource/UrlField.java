package io.scheduleddb.web.resource;

import io.scheduleddb.api.HttpUrl;
import io.scheduleddb.api.delivery.NotificationMask;
import io.scheduleddb.api.job.HeaderCheck;
import io.scheduleddb.api.secret.SecretText;
import io.scheduleddb.web.http.AsciiCharacters;
import io.scheduleddb.web.json.InvalidFieldException;
import io.scheduleddb.web.json.JsonInput;
import io.scheduleddb.web.json.Scalars;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.regex.Pattern;

/// Parses the URL that a job calls.
public final class UrlField {
  private static final int MAX_LENGTH = 2048;

  /// Matches `http://` pasted before a complete URL, whose host would then be `http`.
  private static final Pattern DOUBLE_SCHEME =
      Pattern.compile("https?://https?://.*", Pattern.CASE_INSENSITIVE | Pattern.DOTALL);

  private UrlField() {}

  /// Parses an `http` or `https` URL. It is returned unchanged unless it has non-ASCII characters,
  /// which are encoded. A fragment is rejected, because it would never be sent.
  public static String read(JsonInput in) {
    String url = Scalars.word(in, MAX_LENGTH).strip();
    if (NotificationMask.isMasked(url)) {
      throw new InvalidFieldException(HeaderCheck.MASKED);
    }
    return address(url);
  }

  /// Validates a URL. Most URLs take a fast path that avoids `java.net.URI`.
  static String address(String text) {
    return isPlain(text) ? checked(text) : parsed(text);
  }

  /// Returns whether `text` has a scheme, a host and an optional port, path and query, using only
  /// characters that `java.net.URI` always accepts.
  private static boolean isPlain(String text) {
    int host = text.startsWith("https://") ? 8 : text.startsWith("http://") ? 7 : text.length();
    int path = host;
    while (path < text.length() && isOfAuthority(text.charAt(path))) {
      path++;
    }
    for (int i = path; i < text.length(); i++) {
      char c = text.charAt(i);
      if (!isOfAuthority(c) && "/?=&+,;~".indexOf(c) < 0) {
        return false;
      }
    }
    boolean ends = path == text.length() || "/?".indexOf(text.charAt(path)) >= 0;
    return path > host && ends && !text.startsWith("//", path);
  }

  private static boolean isOfAuthority(char c) {
    return AsciiCharacters.isAlphanumeric(c) || c == '.' || c == '-' || c == '_' || c == ':';
  }

  private static String checked(String text) {
    try {
      var _ = HttpUrl.of(text);
      return text;
    } catch (IllegalArgumentException e) {
      throw new InvalidFieldException(String.valueOf(e.getMessage()));
    }
  }

  /// Validates any URL, without the fast path.
  static String parsed(String text) {
    if (DOUBLE_SCHEME.matcher(text).matches()) {
      throw new InvalidFieldException("contains http:// or https:// twice");
    }
    try {
      // Check this first, because URI reads 127.0.0.1:8080 as a scheme and gives a confusing error.
      HttpUrl.requireScheme(text);
      URI uri = new URI(SecretText.blank(text));
      if (uri.getRawAuthority() != null && uri.getRawAuthority().indexOf('@') >= 0) {
        throw new InvalidFieldException(
            "must not contain a user name or password; use webhook_headers");
      }
      if (uri.getRawFragment() != null) {
        throw new InvalidFieldException("must not have a fragment");
      }
      HttpUrl url = HttpUrl.of(text);
      if (SecretText.hasSecret(url.authority())) {
        throw new InvalidFieldException(
            "must have a literal host; secrets are allowed only after the host");
      }
      return text.chars().allMatch(c -> c < 0x80) ? text : encoded(url);
    } catch (URISyntaxException e) {
      throw new InvalidFieldException("is not a URL: " + e.getReason());
    } catch (IllegalArgumentException e) {
      throw new InvalidFieldException(String.valueOf(e.getMessage()));
    }
  }

  private static String encoded(HttpUrl url) {
    String text = url.toString();
    if (text.length() > MAX_LENGTH) {
      throw new InvalidFieldException(
          "must be at most " + MAX_LENGTH + " characters long when it is encoded");
    }
    return text;
  }
}
