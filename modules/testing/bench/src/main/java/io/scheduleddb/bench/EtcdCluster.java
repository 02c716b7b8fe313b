package io.scheduleddb.bench;

import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.NodePlace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// An empty etcd cluster on loopback, with the default settings.
final class EtcdCluster implements AutoCloseable {
  private final Path directory;
  private final List<String> urls;
  private final List<String> peerUrls;
  private final List<Process> processes = new ArrayList<>();

  EtcdCluster(int members) throws IOException {
    directory = Files.createTempDirectory("etcd");
    urls = freeUrls(members);
    peerUrls = freeUrls(members);
  }

  private static List<String> freeUrls(int count) {
    return Stream.generate(() -> "http://127.0.0.1:" + NodePlace.freePort()).limit(count).toList();
  }

  /// Starts the members, and waits until they are ready.
  void start() throws IOException {
    String members =
        IntStream.range(0, urls.size())
            .mapToObj(i -> "e" + i + "=" + peerUrls.get(i))
            .collect(Collectors.joining(","));
    for (int i = 0; i < urls.size(); i++) {
      processes.add(
          new ProcessBuilder(
                  "etcd",
                  "--name=e" + i,
                  "--listen-client-urls=" + urls.get(i),
                  "--advertise-client-urls=" + urls.get(i),
                  "--listen-peer-urls=" + peerUrls.get(i),
                  "--initial-advertise-peer-urls=" + peerUrls.get(i),
                  "--initial-cluster=" + members)
              .directory(directory.toFile())
              .redirectErrorStream(true)
              .redirectOutput(log(i).toFile())
              .start());
    }
    for (int i = 0; i < urls.size(); i++) {
      Path log = log(i);
      Await.LONG.untilValue(
          "etcd is ready", () -> Files.readString(log), text -> text.contains("ready to serve"));
    }
  }

  private Path log(int member) {
    return directory.resolve("e" + member + ".log");
  }

  List<String> urls() {
    return urls;
  }

  List<Long> pids() {
    return processes.stream().map(Process::pid).toList();
  }

  @Override
  public void close() {
    processes.forEach(process -> process.destroyForcibly().onExit().join());
    BenchCluster.deleteAll(directory);
  }
}
