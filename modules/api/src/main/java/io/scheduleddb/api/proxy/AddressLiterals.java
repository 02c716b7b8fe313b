package io.scheduleddb.api.proxy;

/// Tells host names from IP addresses, without a lookup.
public final class AddressLiterals {
  private AddressLiterals() {}

  /// Returns whether `host` is meant as an IP address. An IPv6 address has no brackets.
  public static boolean isLiteral(String host) {
    return host.indexOf(':') >= 0 || host.chars().allMatch(c -> c == '.' || (c >= '0' && c <= '9'));
  }
}
