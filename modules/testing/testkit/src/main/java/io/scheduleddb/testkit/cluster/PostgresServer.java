package io.scheduleddb.testkit.cluster;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A PostgreSQL server with an empty database, on a free loopback port. Apart from
/// `max_connections`, it uses the default settings.
public final class PostgresServer implements AutoCloseable {
  /// Debian's installation directory, with one subdirectory per version.
  private static final Path DEBIAN = Path.of("/usr/lib/postgresql");

  /// PostgreSQL refuses to run as root.
  private static final List<String> AS_NOBODY =
      List.of("setpriv", "--reuid=nobody", "--regid=nogroup", "--clear-groups");

  private final Path programs;
  private final Path data;
  private final int port;

  private PostgresServer(Path programs, Path data, int port) {
    this.programs = programs;
    this.data = data;
    this.port = port;
  }

  /// Returns the directory of PostgreSQL's programs, or null if it isn't installed.
  public static @Nullable Path programs() throws IOException {
    List<Path> folders = new ArrayList<>();
    for (String folder : System.getenv("PATH").split(File.pathSeparator)) {
      folders.add(Path.of(folder));
    }
    if (Files.isDirectory(DEBIAN)) {
      try (Stream<Path> versions = Files.list(DEBIAN)) {
        versions
            .sorted(Comparator.reverseOrder())
            .forEach(each -> folders.add(each.resolve("bin")));
      }
    }
    return folders.stream()
        .filter(each -> Files.isExecutable(each.resolve("initdb")))
        .filter(each -> Files.isExecutable(each.resolve("pg_ctl")))
        .findFirst()
        .orElse(null);
  }

  public static PostgresServer start(Path programs) throws IOException, InterruptedException {
    PostgresServer server = allocate(programs);
    String data = server.data.toString();
    server.run("initdb", "-D", data, "-U", "bench", "--auth=trust", "--encoding=UTF8", "--no-sync");
    server.launch();
    return server;
  }

  /// Starts a standby of this server. Each commit then waits until any one standby has synced it.
  public PostgresServer addStandby() throws IOException, InterruptedException {
    Files.writeString(
        data.resolve("postgresql.conf"),
        "synchronous_standby_names = 'ANY 1 (*)'\n",
        StandardOpenOption.APPEND);
    run("pg_ctl", "reload", "-D", data.toString());
    // A directory in `PATH` may have links to only some of the programs.
    PostgresServer standby = allocate(programs.resolve("initdb").toRealPath().resolveSibling(""));
    standby.run(
        "pg_basebackup",
        "--pgdata=" + standby.data,
        "--dbname=" + connectionUri(),
        "--write-recovery-conf",
        "--checkpoint=fast",
        "--no-sync");
    standby.launch();
    return standby;
  }

  private static PostgresServer allocate(Path programs) throws IOException {
    Path data = Files.createTempDirectory("postgres");
    if (isRoot()) {
      Files.setOwner(
          data,
          data.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("nobody"));
    }
    return new PostgresServer(programs, data, NodePlace.freePort());
  }

  private void launch() throws IOException, InterruptedException {
    String options = "-h 127.0.0.1 -p %d -k %s -c max_connections=300".formatted(port, data);
    String log = data.resolve("log").toString();
    run("pg_ctl", "start", "-w", "-D", data.toString(), "-l", log, "-o", options);
  }

  private static boolean isRoot() {
    return "root".equals(System.getProperty("user.name"));
  }

  private void run(String program, String... arguments) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(isRoot() ? AS_NOBODY : List.of());
    command.add(programs.resolve(program).toString());
    command.addAll(List.of(arguments));
    Path output = Files.createTempFile("postgres", ".log");
    Process process =
        new ProcessBuilder(command)
            .directory(data.toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    if (process.waitFor() != 0) {
      throw new IllegalStateException(program + " failed: " + Files.readString(output));
    }
    Files.delete(output);
  }

  public String url() {
    return "jdbc:postgresql://127.0.0.1:" + port + "/postgres?user=bench";
  }

  /// Returns the address for clients that don't use JDBC.
  public String connectionUri() {
    return "postgresql://bench@127.0.0.1:" + port + "/postgres";
  }

  /// Returns the ID of the parent of the server's other processes.
  public long pid() throws IOException {
    return Long.parseLong(Files.readAllLines(data.resolve("postmaster.pid")).getFirst());
  }

  /// Returns the IDs of the server's current processes. Processes that the server starts later
  /// inherit the cgroup of these processes.
  public List<Long> processes() throws IOException {
    long first = pid();
    List<Long> all = new ArrayList<>(List.of(first));
    ProcessHandle.of(first).stream()
        .flatMap(ProcessHandle::descendants)
        .forEach(each -> all.add(each.pid()));
    return all;
  }

  @Override
  public void close() {
    try {
      run("pg_ctl", "stop", "-w", "-m", "immediate", "-D", data.toString());
      try (Stream<Path> files = Files.walk(data)) {
        for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
          Files.delete(file);
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
