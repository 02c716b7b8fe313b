package io.scheduleddb.cli.invocation;

import io.scheduleddb.cli.terminal.CliException;
import java.net.InetSocketAddress;

/// Parses the value of `--listen`.
public final class ListenAddress {
  private ListenAddress() {}

  public static InetSocketAddress parse(String text) {
    int colon = text.lastIndexOf(':');
    String port = text.substring(colon + 1);
    if (!port.matches("\\d{1,5}") || Integer.parseInt(port) > 65_535) {
      throw CliException.usage(
          "--listen: \"" + text + "\" must be an address such as 127.0.0.1:9100");
    }
    String host = colon < 1 ? "" : text.substring(0, colon).replaceAll("[\\[\\]]", "");
    return host.isEmpty()
        ? new InetSocketAddress(Integer.parseInt(port))
        : new InetSocketAddress(host, Integer.parseInt(port));
  }
}
