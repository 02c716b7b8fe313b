package io.scheduleddb.manifests;

import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.NodePlace;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// A SeaweedFS server on loopback, which requires signed S3 requests.
final class S3Server implements AutoCloseable {
  private static final String IDENTITIES =
      """
      {"identities": [{"name": "backups", "actions": ["Admin", "Read", "Write", "List"],
        "credentials": [{"accessKey": "access", "secretKey": "secret"}]}]}
      """;

  private final Path folder;
  private final int port = NodePlace.freePort();
  private final Process process;

  S3Server(Path folder) throws IOException {
    this.folder = Files.createDirectories(folder);
    Path identities = Files.writeString(folder.resolve("s3.json"), IDENTITIES);
    List<String> command =
        new ArrayList<>(
            List.of(
                "weed",
                "server",
                "-dir=" + folder,
                "-ip=127.0.0.1",
                "-ip.bind=127.0.0.1",
                "-master.telemetry=false",
                "-master.peers=none",
                "-master.volumeSizeLimitMB=16",
                "-volume.max=32",
                "-volume.minFreeSpace=0",
                "-s3",
                "-s3.config=" + identities,
                "-s3.port=" + port,
                "-s3.port.iceberg=0"));
    for (String name :
        List.of(
            "master.port",
            "master.port.grpc",
            "volume.port",
            "volume.port.grpc",
            "filer.port",
            "filer.port.grpc",
            "s3.port.grpc")) {
      command.add("-" + name + "=" + NodePlace.freePort());
    }
    process =
        new ProcessBuilder(command)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("weed.log").toFile())
            .start();
  }

  /// Waits until the server accepts requests, and returns the content of the Secret for `bucket`.
  Map<String, String> secret(String bucket, Duration timeout) throws Exception {
    Map<String, String> secret = new HashMap<>();
    secret.put("BACKUP_DESTINATION", ":s3:" + bucket);
    secret.put("RCLONE_S3_PROVIDER", "Other");
    secret.put("RCLONE_S3_ENDPOINT", "http://127.0.0.1:" + port);
    secret.put("RCLONE_S3_ACCESS_KEY_ID", "access");
    secret.put("RCLONE_S3_SECRET_ACCESS_KEY", "secret");
    Await.within(timeout)
        .until(
            "the S3 server listens",
            this::isListening,
            () -> Shell.run(folder, "tail", "weed.log"));
    Shell.run(folder, secret, "rclone", "--config=/dev/null", "mkdir", ":s3:" + bucket);
    return secret;
  }

  private boolean isListening() {
    try {
      new Socket(InetAddress.getLoopbackAddress(), port).close();
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
