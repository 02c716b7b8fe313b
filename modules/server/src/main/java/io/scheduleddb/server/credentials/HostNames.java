package io.scheduleddb.server.credentials;

import java.net.InetAddress;
import java.util.Locale;
import java.util.regex.Pattern;

/// Normalizes and compares host names and IP addresses.
public final class HostNames {
  private static final Pattern IP_ADDRESS = Pattern.compile("\\d+(\\.\\d+){3}|.*:.*");

  private HostNames() {}

  /// Returns the host of `host` or `host:port`, in a form that can be compared: in lowercase, and
  /// without brackets, an IPv6 zone or a trailing dot.
  public static String of(String address) {
    String host =
        address
            .toLowerCase(Locale.ROOT)
            .replaceFirst("^\\[(.*)](?::\\d+)?$|^([^:]*):\\d+$", "$1$2")
            .replaceFirst("%.*|\\.$", "");
    try {
      return isIpAddress(host) ? InetAddress.ofLiteral(host).getHostAddress() : host;
    } catch (IllegalArgumentException e) {
      return host;
    }
  }

  static boolean isIpAddress(String host) {
    return IP_ADDRESS.matcher(host).matches();
  }

  /// Returns whether `pattern` matches `host`. As in certificates, a `*` stands for any part of one
  /// label of a name, and never matches an IP address.
  static boolean matches(String pattern, String host) {
    if (pattern.indexOf('*') < 0 || isIpAddress(host)) {
      return pattern.equals(host);
    }
    String[] labels = pattern.split("\\.", -1);
    String[] others = host.split("\\.", -1);
    boolean same = labels.length == others.length;
    for (int i = 0; same && i < labels.length; i++) {
      same = matchesLabel(labels[i], others[i]);
    }
    return same;
  }

  private static boolean matchesLabel(String pattern, String label) {
    int star = pattern.indexOf('*');
    return star < 0
        ? pattern.equals(label)
        : label.length() >= pattern.length() - 1
            && label.startsWith(pattern.substring(0, star))
            && label.endsWith(pattern.substring(star + 1));
  }
}
