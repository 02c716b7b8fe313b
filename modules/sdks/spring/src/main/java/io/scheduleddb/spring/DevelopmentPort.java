package io.scheduleddb.spring;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;

/** Stores the development node's port in a file, so that a restart doesn't move the dashboard. */
record DevelopmentPort(Path file) {
  private static final int ANY = 0;

  /** Returns the previous node's port if that is free, or else 0, which lets the node choose. */
  int choose() {
    try {
      int port = Integer.parseInt(Files.readString(file).strip());
      new ServerSocket(port, 1, InetAddress.getLoopbackAddress()).close();
      return port;
    } catch (IOException | IllegalArgumentException unusable) {
      return ANY;
    }
  }

  void save(String url) throws IOException {
    Files.writeString(file, URI.create(url).getPort() + "\n");
  }
}
