package io.scheduleddb.api.proxy;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The receivers that `NO_PROXY` exempts from the proxy. The variable has no standard syntax and is
/// shared with other programs, so an entry that can't be parsed is skipped instead of rejected.
///
/// @param ignored the entries that were skipped
record NoProxyList(List<Entry> entries, List<String> ignored) {
  static final NoProxyList EMPTY = new NoProxyList(List.of(), List.of());

  /// An abbreviated IPv4 range, such as `10.*` or `169.254/16`.
  private static final Pattern SHORT_RANGE =
      Pattern.compile("(\\d{1,3}(?:\\.\\d{1,3}){0,2})(?:(?:\\.\\*){1,3}|(/\\d{1,2}))");

  /// A leading `.` or `*`, which is ignored: `.example.com` and `*example.com` both mean
  /// `example.com`.
  private static final Pattern DOMAIN_PREFIX = Pattern.compile("^(?:\\.|\\*(?=[A-Za-z0-9]))");

  /// A parsed entry.
  @FunctionalInterface
  interface Entry {
    boolean matches(String host, int port);
  }

  static NoProxyList parse(String list) {
    List<Entry> entries = new ArrayList<>();
    List<String> ignored = new ArrayList<>();
    for (String text : list.split("[,\\s]+", -1)) {
      try {
        if (!text.isEmpty()) {
          entries.add(entry(text));
        }
      } catch (IllegalArgumentException e) {
        ignored.add(text);
      }
    }
    return new NoProxyList(List.copyOf(entries), List.copyOf(ignored));
  }

  private static Entry entry(String text) {
    if (text.equalsIgnoreCase("<local>")) {
      return (host, _) -> !host.contains(".") && !AddressLiterals.isLiteral(host);
    }
    Matcher range = SHORT_RANGE.matcher(text);
    if (range.matches()) {
      int octets = range.group(1).split("\\.", -1).length;
      String prefix = range.group(2) == null ? "/" + octets * Byte.SIZE : range.group(2);
      return EgressPattern.of(range.group(1) + ".0".repeat(4 - octets) + prefix)::matches;
    }
    String name = DOMAIN_PREFIX.matcher(text).replaceFirst("");
    EgressPattern exact = EgressPattern.of(name);
    if (!isDomain(name)) {
      return exact::matches;
    }
    EgressPattern subdomains = EgressPattern.of("*." + name);
    return (host, port) -> exact.matches(host, port) || subdomains.matches(host, port);
  }

  /// Returns whether `name` is a host name, with an optional port. Such a name has at most one
  /// colon, unlike an IPv6 address.
  private static boolean isDomain(String name) {
    return !name.startsWith("*")
        && name.matches(".*[A-Za-z].*")
        && name.indexOf(':') == name.lastIndexOf(':');
  }

  boolean contains(String host, int port) {
    return entries.stream().anyMatch(entry -> entry.matches(host, port));
  }
}
