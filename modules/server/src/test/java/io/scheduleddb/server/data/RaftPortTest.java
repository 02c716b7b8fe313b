package io.scheduleddb.server.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.api.log.Peer;
import io.scheduleddb.cluster.node.MembershipState;
import io.scheduleddb.consensus.SeededLog;
import io.scheduleddb.server.config.Configuration;
import io.scheduleddb.server.config.InvalidSettingException;
import io.scheduleddb.server.config.SettingSource;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RaftPortTest {
  @TempDir Path folder;

  /// Returns the port that a node listens on when started with this `RAFT_PORT`.
  private int start(String port) {
    Map<String, String> environment =
        Map.of("DATA_DIR", folder.toString(), "RAFT_HOST", "127.0.0.1", "RAFT_PORT", port);
    Configuration configuration = Configuration.of(new SettingSource(List.of(), environment));
    try (DataDirectory directory = DataDirectory.open(configuration)) {
      return RaftPort.of(configuration, directory);
    }
  }

  private static ServerSocket taking(int port) throws IOException {
    ServerSocket socket = new ServerSocket();
    socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
    return socket;
  }

  @Test
  void zeroIsAnyFreePortAndStaysTheSame() throws Exception {
    int port = start("0");
    assertEquals(port, start("0"));
    taking(port).close();
  }

  @Test
  void zeroReusesThePreviouslyConfiguredPort() {
    int port = start("0") == 31_999 ? 31_998 : 31_999;
    assertEquals(port, start(Integer.toString(port)));
    assertEquals(port, start("0"));
  }

  @Test
  void aNodeWithoutOthersTakesAnotherPortWhenItsOwnIsInUse() throws Exception {
    int port = start("0");
    try (ServerSocket _ = taking(port)) {
      assertNotEquals(port, start("0"));
    }
  }

  /// Covers a node that was created before the port was stored.
  @Test
  void zeroIsThePortUnderWhichTheClusterKnowsTheNode() throws Exception {
    start("0");
    Files.delete(folder.resolve(RaftPort.FILE));
    Configuration configuration =
        Configuration.of(new SettingSource(List.of(), Map.of("DATA_DIR", folder.toString())));
    try (DataDirectory directory = DataDirectory.open(configuration)) {
      UUID cluster = UUID.randomUUID();
      Peer self = new Peer(directory.peer(), "n1:31997", "n1:8080");
      SeededLog.make(directory.raft(), cluster, self, new LogPosition(1, 7));
      directory.standing().store(MembershipState.alone(cluster));
    }
    assertEquals(31_997, start("0"));
  }

  @Test
  void refusesADamagedFile() throws Exception {
    start("0");
    Files.writeString(folder.resolve(RaftPort.FILE), "RAFT_PORT=x");
    var refusal = assertThrows(InvalidSettingException.class, () -> start("0"));
    assertTrue(String.valueOf(refusal.getMessage()).contains(RaftPort.FILE));
  }
}
