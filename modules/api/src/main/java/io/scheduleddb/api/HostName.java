package io.scheduleddb.api;

import java.net.IDN;
import java.net.InetAddress;
import java.util.Locale;
import java.util.regex.Pattern;

/// Parses the host of a URL into a lowercase ASCII name or an IP address without brackets. An IPv6
/// address may have a zone (`fe80::1%eth0`).
final class HostName {
  /// Matches characters that IDNA2003 replaces or drops (`ß` becomes `ss`) but IDNA2008 keeps. A
  /// name that contains one can refer to two different hosts, depending on the standard.
  private static final Pattern AMBIGUOUS = Pattern.compile("[ßẞς\u200c\u200d]");

  private HostName() {}

  /// Returns the normalized form of `host`. Throws [IllegalArgumentException] if the host is
  /// invalid, with a message in the form that [HttpUrl#of] describes.
  static String of(String host) {
    if (host.startsWith("[") && host.endsWith("]")) {
      return address(host.substring(1, host.length() - 1));
    }
    String name = (isAscii(host) ? host : toAscii(host)).toLowerCase(Locale.ROOT);
    if (!isName(name) || (endsInNumber(name) && !isDottedQuad(name))) {
      throw new IllegalArgumentException("must name a valid host");
    }
    return name;
  }

  /// Returns `host` as sent in the `Host` header. An IPv6 zone is removed, because it is only
  /// meaningful on this machine.
  ///
  /// @param name the normalized form of `host`
  static String inHeader(String host, String name) {
    int zone = name.indexOf('%');
    return zone >= 0 ? "[" + name.substring(0, zone) + "]" : isAscii(host) ? host : name;
  }

  /// Parses an IPv6 literal. RFC 6874 requires `%25` before the zone, but a plain `%` is common.
  private static String address(String text) {
    int percent = text.indexOf('%');
    String address = percent < 0 ? text : text.substring(0, percent);
    String zone = percent < 0 ? "" : text.substring(percent + 1);
    if (address.indexOf(':') < 0 || (percent >= 0 && zone.isEmpty())) {
      throw new IllegalArgumentException("must name a valid host");
    }
    try {
      InetAddress.ofLiteral(address);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("must name a valid host", e);
    }
    boolean escaped = zone.length() > 2 && zone.startsWith("25");
    return percent < 0 ? address : address + '%' + (escaped ? zone.substring(2) : zone);
  }

  private static String toAscii(String host) {
    if (AMBIGUOUS.matcher(host).find()) {
      throw new IllegalArgumentException(
          "has an ambiguous international host name; write it in ASCII (xn--...)");
    }
    try {
      return IDN.toASCII(host, IDN.ALLOW_UNASSIGNED);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("must name a valid host", e);
    }
  }

  /// Checks for labels of letters, digits, hyphens and underscores, with an optional trailing dot.
  private static boolean isName(String name) {
    char before = '.';
    for (int i = 0; i < name.length(); i++) {
      char c = name.charAt(i);
      boolean hyphen = c == '-';
      boolean ends = c == '.';
      boolean letter = (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '_';
      if ((!letter && !hyphen && !ends)
          || (hyphen && before == '.')
          || (ends && (before == '.' || before == '-'))) {
        return false;
      }
      before = c;
    }
    return !name.isEmpty() && before != '-';
  }

  /// Returns whether the last label is numeric, in which case some programs treat the whole name as
  /// an IP address (`127.1`, `0x7f000001`).
  private static boolean endsInNumber(String name) {
    int end = name.endsWith(".") ? name.length() - 1 : name.length();
    int start = name.lastIndexOf('.', end - 1) + 1;
    if (name.startsWith("0x", start)) {
      return name.substring(start + 2, end).matches("[0-9a-f]*");
    }
    while (start < end && isDigit(name.charAt(start))) {
      start++;
    }
    return start == end;
  }

  private static boolean isDottedQuad(String name) {
    int dots = 0;
    int number = -1;
    for (int i = 0; i < name.length(); i++) {
      char c = name.charAt(i);
      if (c == '.') {
        dots++;
        number = -1;
      } else {
        number = isDigit(c) ? Math.max(number, 0) * 10 + c - '0' : 256;
      }
      if (number > 255) {
        return false;
      }
    }
    return dots == 3 && number >= 0;
  }

  private static boolean isDigit(char c) {
    return c >= '0' && c <= '9';
  }

  private static boolean isAscii(String text) {
    for (int i = 0; i < text.length(); i++) {
      if (text.charAt(i) >= 0x80) {
        return false;
      }
    }
    return true;
  }
}
