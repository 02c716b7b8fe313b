package io.scheduleddb.system;

import io.scheduleddb.testkit.cluster.ApiClient;
import io.scheduleddb.testkit.cluster.Await;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// Runs the image under test with `podman`, on a private network with name resolution. As in
/// Kubernetes, each container has no capabilities, can't gain any, and can write only to its
/// volume.
final class Containers implements AutoCloseable {
  /// The system property that names the image. Without it, the tests are skipped.
  static final String IMAGE = "container.image";

  /// The default memory limit per container.
  static final String MEMORY = "256m";

  /// The DNS name that resolves to all containers.
  static final String NAME = "db";

  private static final List<String> HARDENED =
      List.of("--read-only", "--read-only-tmpfs=false", "--cap-drop=all");
  private final String network = "scheduled-db-" + ProcessHandle.current().pid();
  private final List<Container> containers = new ArrayList<>();
  private final List<String> limits;

  Containers() {
    this(MEMORY);
  }

  /// Creates the network. `memory` is the limit per container, such as `192m`.
  Containers(String memory) {
    limits = List.of("--memory=" + memory, "--memory-swap=" + memory);
    podman("network", "create", network);
  }

  /// Starts a container.
  ///
  /// @param options podman options, such as `--env=SLOT_GAP=1s`
  Container start(String name, String... options) {
    List<String> all = new ArrayList<>(HARDENED);
    all.addAll(List.of(options));
    return startWritable(name, all.toArray(String[]::new));
  }

  /// Starts a container with a writable root file system.
  Container startWritable(String name, String... options) {
    List<String> words = new ArrayList<>(List.of("run", "--detach", "--name=" + name));
    words.addAll(List.of("--hostname=" + name, "--network=" + network, "--network-alias=" + NAME));
    words.add("--security-opt=no-new-privileges");
    words.addAll(limits);
    words.addAll(List.of(options));
    words.add(System.getProperty(IMAGE));
    Container container = new Container(name);
    containers.add(container);
    podman(words.toArray(String[]::new));
    return container;
  }

  /// Returns the address at which containers reach the test. It exists only once a container runs.
  InetAddress here() {
    String format = "{{(index (index .Subnets) 0).Gateway}}";
    return InetAddress.ofLiteral(podman("network", "inspect", "--format=" + format, network));
  }

  @Override
  public void close() {
    for (Container each : containers) {
      podman("rm", "--force", "--volumes", "--ignore", "--time=0", each.name());
    }
    podman("network", "rm", network);
  }

  /// One container.
  record Container(String name) {
    /// Returns an API client for the container's current address.
    ApiClient api() {
      String format = "{{range .NetworkSettings.Networks}}{{.IPAddress}}{{end}}";
      return new ApiClient("http://" + inspect(format) + ":8080");
    }

    /// Waits until a GET of `path` returns 200, and returns how long that took.
    Duration await(String path, Duration timeout) throws InterruptedException {
      try (ApiClient api = api()) {
        Duration took =
            Await.within(timeout)
                .until(
                    path + " returns 200", () -> !isRunning() || responses(api, path), this::log);
        if (!isRunning()) {
          throw new IllegalStateException(name + " has ended: " + log());
        }
        return took;
      }
    }

    private static boolean responses(ApiClient api, String path) throws InterruptedException {
      try {
        return api.get(path).status() == 200;
      } catch (IOException e) {
        return false;
      }
    }

    /// Runs a command in the container and returns its output.
    String exec(String... words) {
      List<String> all = new ArrayList<>(List.of("exec", name));
      all.addAll(List.of(words));
      return podman(all.toArray(String[]::new));
    }

    /// Kills the container with SIGKILL.
    void kill() {
      podman("kill", "--signal=KILL", name);
      podman("wait", name);
    }

    void startAgain() {
      podman("start", name);
    }

    /// Sends SIGTERM and returns the exit code, which is 137 if the shutdown exceeded `grace`.
    int stop(Duration grace) {
      podman("stop", "--time=" + grace.toSeconds(), name);
      return Integer.parseInt(inspect("{{.State.ExitCode}}"));
    }

    boolean isRunning() {
      return inspect("{{.State.Running}}").equals("true");
    }

    String log() {
      return podman("logs", name);
    }

    /// Returns the changes to the root file system outside of volumes, one per line.
    List<String> changes() {
      return podman("diff", name).lines().toList();
    }

    private String inspect(String format) {
      return podman("inspect", "--format=" + format, name);
    }
  }

  /// Runs podman and returns its output.
  private static String podman(String... words) {
    List<String> command = new ArrayList<>(List.of("podman"));
    command.addAll(List.of(words));
    try {
      // After an OOM kill, podman's monitor leaves a file in the working directory.
      File folder = new File("target");
      Process process =
          new ProcessBuilder(command).directory(folder).redirectErrorStream(true).start();
      String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      if (process.onExit().join().exitValue() != 0) {
        throw new IllegalStateException(String.join(" ", command) + ": " + out);
      }
      return out.strip();
    } catch (IOException e) {
      throw new IllegalStateException("podman can't be run", e);
    }
  }
}
