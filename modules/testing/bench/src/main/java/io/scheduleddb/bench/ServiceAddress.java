package io.scheduleddb.bench;

import io.scheduleddb.testkit.cluster.NodePlace;
import java.io.IOException;
import java.net.NetworkInterface;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// One address for all nodes. The kernel sends each new connection to a random node, with the
/// destination NAT that kube-proxy uses for a Service, so no proxy adds a delay or takes CPU time.
final class ServiceAddress {
  private ServiceAddress() {}

  /// Adds an address for these loopback ports, and returns its URL. It lasts as long as the network
  /// namespace of `linux/isolate.sh`.
  static String create(List<Integer> ports) throws IOException, InterruptedException {
    if (NetworkInterface.networkInterfaces().anyMatch(each -> !each.getName().equals("lo"))) {
      throw new IllegalStateException(
          "the network has interfaces other than lo; expected the namespace of scripts/bench");
    }
    int port = NodePlace.freePort();
    String targets =
        IntStream.range(0, ports.size())
            .mapToObj(index -> index + " : " + ports.get(index))
            .collect(Collectors.joining(", "));
    String rules =
        """
        add table ip bench
        add chain ip bench services { type nat hook output priority -100; }
        add rule ip bench services tcp dport %d dnat to 127.0.0.1 : numgen random mod %d map { %s }
        """
            .formatted(port, ports.size(), targets);
    if (new ProcessBuilder("nft", rules).inheritIO().start().waitFor() != 0) {
      throw new IllegalStateException("nft refused these rules:\n" + rules);
    }
    return "http://127.0.0.1:" + port;
  }
}
