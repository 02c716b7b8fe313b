package io.scheduleddb.delivery.egress;

import io.scheduleddb.api.proxy.EgressPattern;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/// Classifies addresses by the special-purpose address registries (RFC 6890).
final class SpecialAddresses {
  /// The addresses of cloud metadata services, which hand out credentials without authentication.
  /// Most clouds use the first address. Next come additional IPv4 and IPv6 addresses of AWS,
  /// Google, Oracle, Akamai and OpenStack, and then the addresses of Alibaba, Azure, Oracle,
  /// Tencent and Scaleway.
  private static final List<EgressPattern> METADATA =
      patterns(
          "169.254.169.254",
          "169.254.170.2",
          "169.254.170.23",
          "fd00:ec2::254",
          "fd00:ec2::23",
          "fd20:ce::254",
          "fd00:c1::a9fe:a9fe",
          "fd00:a9fe:a9fe::1",
          "fe80::a9fe:a9fe",
          "100.100.100.200",
          "168.63.129.16",
          "192.0.0.192",
          "169.254.0.23",
          "169.254.42.42",
          "fd00:42::42");

  private static final List<EgressPattern> NOT_PUBLIC =
      patterns(
          "0.0.0.0/8",
          "10.0.0.0/8",
          "100.64.0.0/10",
          "127.0.0.0/8",
          "169.254.0.0/16",
          "172.16.0.0/12",
          "192.0.0.0/24",
          "192.0.2.0/24",
          "192.88.99.0/24",
          "192.168.0.0/16",
          "198.18.0.0/15",
          "198.51.100.0/24",
          "203.0.113.0/24",
          "224.0.0.0/4",
          "240.0.0.0/4",
          "2001::/23",
          "2001:db8::/32",
          "3fff::/20");

  /// The IPv6 ranges that can be public. A global unicast address is public unless it is in
  /// [#NOT_PUBLIC]. A NAT64 address is public if its embedded IPv4 address is public.
  private static final List<EgressPattern> GLOBAL = patterns("2000::/3", "64:ff9b::/96");

  private static final EgressPattern NAT64 = EgressPattern.of("64:ff9b::/96");
  private static final EgressPattern SIX_TO_FOUR = EgressPattern.of("2002::/16");
  private static final EgressPattern COMPATIBLE = EgressPattern.of("::/96");

  private static final List<InetAddress> LOOPBACK =
      List.of(InetAddress.ofLiteral("127.0.0.1"), InetAddress.ofLiteral("::1"));

  private SpecialAddresses() {}

  private static List<EgressPattern> patterns(String... texts) {
    return Stream.of(texts).map(EgressPattern::of).toList();
  }

  /// Returns the address, followed by its embedded IPv4 address if it has one.
  static List<InetAddress> unwrapped(InetAddress address) {
    int inner =
        is(NAT64, address) || is(COMPATIBLE, address) ? 12 : is(SIX_TO_FOUR, address) ? 2 : -1;
    if (inner < 0) {
      return List.of(address);
    }
    try {
      byte[] bytes = Arrays.copyOfRange(address.getAddress(), inner, inner + 4);
      return List.of(address, InetAddress.getByAddress(bytes));
    } catch (UnknownHostException e) {
      throw new IllegalStateException("four bytes are an address", e);
    }
  }

  /// Returns the address and all others that a connection to it may reach. The unspecified
  /// addresses, `0.0.0.0` and `::`, lead to the caller's own machine.
  static List<InetAddress> reachedBy(InetAddress address) {
    return address.isAnyLocalAddress()
        ? Stream.concat(unwrapped(address).stream(), LOOPBACK.stream()).toList()
        : unwrapped(address);
  }

  private static boolean is(EgressPattern range, InetAddress address) {
    return range.hasAddress(address, 0);
  }

  private static boolean isIn(List<EgressPattern> ranges, InetAddress address) {
    return ranges.stream().anyMatch(range -> is(range, address));
  }

  static boolean isMetadata(InetAddress address) {
    return unwrapped(address).stream().anyMatch(each -> isIn(METADATA, each));
  }

  /// Returns whether the address is reachable from the public internet.
  static boolean isPublic(InetAddress address) {
    return unwrapped(address).stream()
        .allMatch(each ->
            !isIn(NOT_PUBLIC, each) && (each instanceof Inet4Address || isIn(GLOBAL, each)));
  }
}
