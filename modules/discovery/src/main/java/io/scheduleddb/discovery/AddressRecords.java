package io.scheduleddb.discovery;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.Callable;

/// Resolves a name with the system resolver, which honors `/etc/hosts` and search domains.
///
/// @param port the port to combine with each address
record AddressRecords(String name, int port) implements Callable<Set<String>> {
  @Override
  public Set<String> call() throws UnknownHostException {
    Set<String> found = new LinkedHashSet<>();
    for (InetAddress address : InetAddress.getAllByName(name)) {
      found.add(new HostPort(withoutZone(address.getHostAddress()), port).toString());
    }
    return found;
  }

  /// Strips the zone of a link-local address, which is meaningful only on this machine.
  private static String withoutZone(String address) {
    int zone = address.indexOf('%');
    return zone < 0 ? address : address.substring(0, zone);
  }
}
