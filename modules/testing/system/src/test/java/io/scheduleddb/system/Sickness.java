package io.scheduleddb.system;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.NamespaceNetwork;
import io.scheduleddb.testkit.cluster.ServerProcess;
import java.io.IOException;
import java.time.Duration;

/// The faults of a node that [SickNodeSoak] compares.
enum Sickness {
  KILLED,
  NEARLY_FULL_DISK,
  FULL_DISK,
  READ_ONLY_DISK,
  /// Each sync takes two seconds.
  SLOW_DISK,
  /// The process runs for 10 ms out of every 100.
  TENTH_OF_A_CPU,
  /// The link to its peers is down for two seconds out of every four.
  FLAPPING_LINK,
  RECEIVES_NOTHING,
  SENDS_NOTHING,
  HTTP_PORT_CLOSED_TO_PEERS,
  RAFT_PORT_CLOSED_TO_PEERS;

  /// Applies the fault for `length`, and then removes its cause. The node may have exited.
  void afflict(ServerProcess node, SmallDisk disk, NamespaceNetwork network, Duration length)
      throws Exception {
    long end = System.nanoTime() + length.toNanos();
    Process helper = null;
    switch (this) {
      case KILLED -> node.kill();
      case NEARLY_FULL_DISK -> disk.fill(12 << 20);
      case FULL_DISK -> disk.fill(0);
      case READ_ONLY_DISK -> helper = inject(node, "pwrite64,fsync,fdatasync", "error=EROFS");
      case SLOW_DISK -> helper = inject(node, "fsync,fdatasync", "delay_enter=2000000");
      case TENTH_OF_A_CPU ->
          helper =
              start(
                  "sh",
                  "-c",
                  "while kill -STOP $0; do sleep 0.09; kill -CONT $0; sleep 0.01; done",
                  Long.toString(node.pid()));
      case FLAPPING_LINK -> flap(node, network, end);
      case RECEIVES_NOTHING -> network.dropInbound(node.node());
      case SENDS_NOTHING -> network.mute(node.node());
      case HTTP_PORT_CLOSED_TO_PEERS -> network.closePort(node.node(), node.place().httpPort());
      case RAFT_PORT_CLOSED_TO_PEERS -> network.closePort(node.node(), node.place().raftPort());
    }
    Await.pause(Duration.ofNanos(Math.max(0, end - System.nanoTime())));
    if (helper != null) {
      assertTrue(
          this == READ_ONLY_DISK ? !node.isRunning() : helper.isAlive(), "the fault had no effect");
      helper.destroy();
      helper.waitFor();
    }
    if (this == NEARLY_FULL_DISK || this == FULL_DISK) {
      disk.free();
    } else if (this == TENTH_OF_A_CPU) {
      node.resume();
    }
    network.heal(node.node());
  }

  private static void flap(ServerProcess node, NamespaceNetwork network, long end)
      throws InterruptedException {
    while (System.nanoTime() - end < 0) {
      network.isolate(node.node());
      Await.pause(Duration.ofSeconds(2));
      network.heal(node.node());
      Await.pause(Duration.ofSeconds(2));
    }
  }

  private static Process inject(ServerProcess node, String calls, String effect)
      throws IOException {
    return start(
        "strace",
        "-f",
        "-e",
        "trace=" + calls,
        "-e",
        "inject=" + calls + ":" + effect,
        "-p",
        Long.toString(node.pid()));
  }

  private static Process start(String... command) throws IOException {
    return new ProcessBuilder(command)
        .redirectErrorStream(true)
        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
        .start();
  }
}
