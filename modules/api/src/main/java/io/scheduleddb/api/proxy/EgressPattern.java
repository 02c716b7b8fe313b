package io.scheduleddb.api.proxy;

import java.net.InetAddress;
import java.util.Arrays;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Matches receivers by address, address range, host or wildcard domain, with an optional port.
public final class EgressPattern {
  public static final String SHAPE =
      "an address, a range such as 10.0.0.0/8, a host, or *.example.com, each with an optional :port";

  /// Captures the host, prefix length and port. An IPv6 address with a port is in brackets.
  private static final Pattern PARTS =
      Pattern.compile(
          "(?:\\[([^]]+)]|([^/:]*|[^/]*:[^/]*:[^/]*?))(?:/(\\d{1,3}))?(?::(\\d{1,5}))?");

  private static final Pattern HOST =
      Pattern.compile("\\*|(?:\\*\\.)?[a-z0-9_-]+(?:\\.[a-z0-9_-]+)*");
  private static final String WILDCARD = "*";

  private final String text;

  /// The host pattern in lowercase, or null if this is an address pattern.
  private final @Nullable String host;

  private final byte[] network;
  private final int prefix;

  /// The port, or 0 to match any port.
  private final int port;

  private EgressPattern(String text, @Nullable String host, byte[] network, int prefix, int port) {
    this.text = text;
    this.host = host;
    this.network = network;
    this.prefix = prefix;
    this.port = port;
  }

  /// @throws IllegalArgumentException if the pattern is invalid
  public static EgressPattern of(String text) {
    Matcher parts = PARTS.matcher(text);
    if (!parts.matches()) {
      throw new IllegalArgumentException(text);
    }
    String name = parts.group(1) != null ? parts.group(1) : parts.group(2);
    int port = parts.group(4) == null ? 0 : Integer.parseInt(parts.group(4));
    if (port > 65_535 || (port == 0 && parts.group(4) != null)) {
      throw new IllegalArgumentException(text);
    }
    if (AddressLiterals.isLiteral(name)) {
      // Java would read 10.1 as 10.0.0.1.
      if (name.indexOf(':') < 0 && name.split("\\.", -1).length != 4) {
        throw new IllegalArgumentException(text);
      }
      byte[] network = InetAddress.ofLiteral(name).getAddress();
      int most = network.length * Byte.SIZE;
      int prefix = parts.group(3) == null ? most : Integer.parseInt(parts.group(3));
      if (prefix > most) {
        throw new IllegalArgumentException(text);
      }
      return new EgressPattern(text, null, network, prefix, port);
    }
    String host = normal(name);
    if (parts.group(3) != null || !HOST.matcher(host).matches()) {
      throw new IllegalArgumentException(text);
    }
    return new EgressPattern(text, host, new byte[0], 0, port);
  }

  private static String normal(String host) {
    String lower = host.toLowerCase(Locale.ROOT);
    return lower.endsWith(".") ? lower.substring(0, lower.length() - 1) : lower;
  }

  /// Returns whether a receiver matches by name.
  public boolean hasHost(String name, int port) {
    if (host == null || !hasPort(port)) {
      return false;
    }
    String other = normal(name);
    return host.equals(WILDCARD)
        || host.equals(other)
        || (host.startsWith(WILDCARD) && other.endsWith(host.substring(1)));
  }

  /// Returns whether a receiver matches by address.
  public boolean hasAddress(InetAddress address, int port) {
    byte[] other = address.getAddress();
    return host == null && hasPort(port) && other.length == network.length && isWithin(other);
  }

  /// Returns whether this pattern matches the host in a receiver's URL, which may be a name or an
  /// IP address.
  boolean matches(String name, int port) {
    return AddressLiterals.isLiteral(name)
        ? hasAddress(InetAddress.ofLiteral(name), port)
        : hasHost(name, port);
  }

  private boolean hasPort(int other) {
    return port == 0 || port == other;
  }

  private boolean isWithin(byte[] other) {
    int fullBytes = prefix / Byte.SIZE;
    int rest = prefix % Byte.SIZE;
    return Arrays.equals(network, 0, fullBytes, other, 0, fullBytes)
        && (rest == 0
            || ((network[fullBytes] ^ other[fullBytes]) & 0xFF) >>> (Byte.SIZE - rest) == 0);
  }

  /// Returns the pattern as configured.
  @Override
  public String toString() {
    return text;
  }
}
