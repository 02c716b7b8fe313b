package io.scheduleddb.cli.importer.entry;

import io.scheduleddb.cli.terminal.CliException;
import java.net.Inet6Address;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A URL in a form that jobs accept. [#toString] omits the credentials.
///
/// @param credentials the decoded `user:password`; may be empty
/// @param port a colon and the port; may be empty
/// @param target the path and the query; may be empty
public record CallUrl(String scheme, String credentials, String host, String port, String target) {
  private static final Pattern URL =
      Pattern.compile(
          "(https?)://(?:([^/?#]*)@)?([\\p{L}\\p{N}_][\\p{L}\\p{N}_.-]{0,252}|\\[[\\p{XDigit}:.]+\\])"
              + "(:\\d{1,5})?([/?][^#]*)?(?:#.*)?",
          Pattern.CASE_INSENSITIVE);

  private static final Pattern IPV4 =
      Pattern.compile("((25[0-5]|(2[0-4]|1\\d|[1-9])?\\d)(\\.(?!$)|$)){4}");

  private static final Pattern STRAY_PERCENT = Pattern.compile("%(?!\\p{XDigit}{2})");
  private static final Pattern UNSAFE = Pattern.compile("[\\x00-\\x20\"<>\\\\^`{|}\\[\\]\\x7f]");
  private static final int MAX_LENGTH = 2_048;

  /// Parses a URL. The fragment is dropped, because clients never send it.
  ///
  /// @throws CliException if a job can't call it
  public static CallUrl parse(String text) {
    Matcher parts = URL.matcher(text);
    if (!parts.matches() || !isHost(parts.group(3)) || !isPort(group(parts, 4))) {
      throw CliException.badData(
          "\"" + text.replaceFirst("//[^/]*@", "//") + "\" is not a valid http or https URL");
    }
    String user = STRAY_PERCENT.matcher(group(parts, 2)).replaceAll("%25").replace("+", "%2B");
    String target = STRAY_PERCENT.matcher(group(parts, 5)).replaceAll("%25");
    CallUrl url =
        new CallUrl(
            parts.group(1).toLowerCase(Locale.ROOT),
            URLDecoder.decode(user, StandardCharsets.UTF_8),
            parts.group(3),
            group(parts, 4),
            UNSAFE.matcher(target).replaceAll(unsafe -> encode(unsafe.group())));
    if (url.toString().length() > MAX_LENGTH) {
      throw CliException.badData("its URL is longer than " + MAX_LENGTH + " characters");
    }
    return url;
  }

  /// Percent-encodes text for a path segment or a query.
  public static String encode(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
  }

  private static String group(Matcher parts, int group) {
    return parts.group(group) == null ? "" : parts.group(group);
  }

  private static boolean isHost(String host) {
    if (host.startsWith("[")) {
      try {
        Inet6Address.ofLiteral(host);
        return true;
      } catch (IllegalArgumentException e) {
        return false;
      }
    }
    boolean numeric = host.matches("(.*\\.)?(\\d+|0[xX]\\p{XDigit}*)\\.?");
    return numeric ? IPV4.matcher(host).matches() : !host.matches(".*(\\.[.-]|-\\.|-$|[^.]{64}).*");
  }

  private static boolean isPort(String port) {
    int number = port.isEmpty() ? 80 : Integer.parseInt(port.substring(1));
    return number > 0 && number <= 65_535;
  }

  public boolean isLoopback() {
    return host.matches("(?i)(.*\\.)?localhost\\.?|127\\.[\\d.]+|0\\.0\\.0\\.0|\\[::1?\\]");
  }

  public CallUrl withHost(String other) {
    return new CallUrl(scheme, credentials, other, port, target);
  }

  /// Returns the last segment of the path without its extension, or the host if there is no path.
  public String name() {
    String path = path();
    return path.isEmpty() ? host : path.substring(path.lastIndexOf('/') + 1);
  }

  /// Returns the path without its extension and its trailing slash.
  public String path() {
    return target
        .replaceFirst("\\?.*", "")
        .replaceFirst("(/|[.](php|html?|aspx?|jsp|cgi|pl|py))$", "");
  }

  @Override
  public String toString() {
    return scheme + "://" + host + port + target;
  }
}
