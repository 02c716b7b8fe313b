package io.scheduleddb.server.data;

import io.scheduleddb.consensus.StoredMembers;
import io.scheduleddb.server.config.Configuration;
import io.scheduleddb.server.config.InvalidSettingException;
import io.scheduleddb.server.config.Setting;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;

/// Chooses the Raft port. With `RAFT_PORT=0`, the first start picks a free port and later starts
/// reuse it, because it is part of the address that the other members know. If the stored port is
/// in use, the node picks a new one only if it is the cluster's only member.
public final class RaftPort {
  static final String FILE = "raft-port.properties";

  /// The first port to choose from. The whole range is below the ephemeral ports, so that an
  /// outgoing connection can't take the port while the node is down.
  private static final int FIRST = 20_000;

  private static final int COUNT = 12_000;

  private final Configuration configuration;
  private final DataDirectory directory;
  private final DurableProperties file;

  private RaftPort(Configuration configuration, DataDirectory directory) {
    this.configuration = configuration;
    this.directory = directory;
    this.file =
        new DurableProperties(directory.path().resolve(FILE), "The port for the other nodes");
  }

  /// Returns the port for this start and stores it in the directory.
  ///
  /// @throws InvalidSettingException if the stored port is damaged
  public static int of(Configuration configuration, DataDirectory directory) {
    try {
      return new RaftPort(configuration, directory).settle();
    } catch (IOException e) {
      throw new UncheckedIOException("DATA_DIR " + directory.path() + " can't be used: " + e, e);
    }
  }

  private int settle() throws IOException {
    int before = remembered();
    int configured = configuration.raft().port();
    int port = configured == 0 ? choose(before) : configured;
    if (port != before) {
      file.write(Map.of(Setting.RAFT_PORT.name(), Integer.toString(port)));
    }
    return port;
  }

  /// Returns the stored port, or 0 if there is none.
  private int remembered() throws IOException {
    if (!file.exists()) {
      return 0;
    }
    String port = file.require(file.read(), Setting.RAFT_PORT.name());
    if (!port.matches("[1-9]\\d{0,4}")) {
      throw new InvalidSettingException(file.file() + " is damaged: the port is " + port);
    }
    return Integer.parseInt(port);
  }

  private int choose(int before) {
    Map<String, Integer> members =
        StoredMembers.of(directory.raft(), directory.standing().standing().cluster()).ports();
    int known = before == 0 ? members.getOrDefault(directory.peer(), 0) : before;
    return known != 0 && (members.size() > 1 || isFree(known)) ? known : anyFree();
  }

  private int anyFree() {
    for (int tries = 0; tries < COUNT; tries++) {
      int port = FIRST + ThreadLocalRandom.current().nextInt(COUNT);
      if (isFree(port)) {
        return port;
      }
    }
    throw new InvalidSettingException(
        "RAFT_PORT: \"0\", but no port from %d to %d is free on %s; specify a port"
            .formatted(FIRST, FIRST + COUNT - 1, configuration.raft().host()));
  }

  private boolean isFree(int port) {
    try (ServerSocket socket = new ServerSocket()) {
      socket.bind(new InetSocketAddress(configuration.raft().host(), port));
      return true;
    } catch (IOException e) {
      return false;
    }
  }
}
