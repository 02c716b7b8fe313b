package io.scheduleddb.bench;

import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.NodePlace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/// An empty Redis server that, like a node, syncs each change before it acknowledges it.
final class RedisServer implements AutoCloseable {
  private final int port = NodePlace.freePort();
  private final Path directory;
  private final Process process;

  RedisServer() throws IOException, InterruptedException {
    this("", "Ready to accept");
  }

  private RedisServer(String role, String readyMessage) throws IOException, InterruptedException {
    directory = Files.createTempDirectory("redis");
    // A rewrite of the log would run in the background, during the other side's turn.
    String lines =
        """
        bind 127.0.0.1
        port %d
        appendonly yes
        appendfsync always
        auto-aof-rewrite-percentage 0
        save ""
        repl-diskless-sync-delay 0
        %s
        """
            .formatted(port, role);
    Path settings = Files.writeString(directory.resolve("redis.conf"), lines);
    Path log = directory.resolve("log");
    process =
        new ProcessBuilder("redis-server", settings.toString())
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    Await.within(Duration.ofMinutes(1))
        .untilValue(
            "Redis is ready", () -> Files.readString(log), text -> text.contains(readyMessage));
  }

  /// Starts a server that replicates this one asynchronously.
  RedisServer addReplica() throws IOException, InterruptedException {
    return new RedisServer("replicaof 127.0.0.1 " + port, "Finished with success");
  }

  long pid() {
    return process.pid();
  }

  String url() {
    return "redis://127.0.0.1:" + port;
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
    BenchCluster.deleteAll(directory);
  }
}
