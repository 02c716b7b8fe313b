package io.scheduleddb.manifests;

import io.scheduleddb.testkit.cluster.NodePlace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Runs the backup pod's script in a directory, with the settings of `components/backups-archive`.
final class BackupPod implements AutoCloseable {
  private static final String SCRIPT =
      Kustomize.K8S.resolve("helm/scheduled-db/backups/backups.sh").toString();

  private final Path folder;
  private final Map<String, String> environment;
  private final List<Process> running = new ArrayList<>();

  BackupPod(Path folder, Map<String, String> settings) {
    this.folder = folder;
    environment = new HashMap<>(settings);
    environment.putAll(
        Map.of(
            "BACKUP_WORK_DIR", folder.resolve("work").toString(),
            "BACKUP_ARCHIVE_DAYS", "7",
            "BACKUP_INTERVAL_HOURS", "24",
            "BACKUP_HOUR", "2",
            "BACKUP_KEEP", "14",
            "POD_NAMESPACE", "default",
            "STATEFULSET", "prod-scheduled-db"));
  }

  Path spool() {
    return folder.resolve("work/archive");
  }

  /// Runs the script with arguments in shell syntax, and returns its output.
  String run(String arguments) {
    return Shell.run(folder, environment, "sh", "-c", "sh \"$0\" " + arguments, SCRIPT);
  }

  void start() throws IOException {
    ProcessBuilder builder = new ProcessBuilder("sh", SCRIPT, "run").redirectErrorStream(true);
    builder.redirectOutput(ProcessBuilder.Redirect.appendTo(folder.resolve("pod.log").toFile()));
    builder.environment().putAll(environment);
    builder.environment().put("BACKUP_METRICS_ADDRESS", "127.0.0.1:" + NodePlace.freePort());
    running.add(builder.start());
  }

  /// Returns the time that the pod's metrics report as stored.
  Instant lastSuccess() throws IOException {
    return time("last_success");
  }

  Instant earliest() throws IOException {
    return time("earliest");
  }

  private Instant time(String metric) throws IOException {
    Path metrics = folder.resolve("work/public/metrics.txt");
    if (!Files.exists(metrics)) {
      return Instant.EPOCH;
    }
    String seconds =
        Files.readString(metrics)
            .replaceAll("(?s).*" + metric + "_timestamp_seconds\\{\\S+ (\\d+).*", "$1");
    return Instant.ofEpochSecond(Long.parseLong(seconds));
  }

  String log() {
    return Shell.run(folder, "tail", "-n", "50", "pod.log");
  }

  /// Kills all of the pod's processes with SIGKILL.
  void kill() {
    running.stream()
        .flatMap(process -> Stream.concat(Stream.of(process.toHandle()), process.descendants()))
        .toList()
        .forEach(ProcessHandle::destroyForcibly);
    running.clear();
  }

  @Override
  public void close() {
    kill();
  }
}
