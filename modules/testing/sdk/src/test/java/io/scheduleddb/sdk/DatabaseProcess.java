package io.scheduleddb.sdk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.ExternalProgram;
import io.scheduleddb.testkit.cluster.NodePlace;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.springframework.util.FileSystemUtils;

/// Runs MariaDB or PgBouncer on a free loopback port until the JVM exits.
final class DatabaseProcess {
  private static final boolean IS_ROOT = "root".equals(System.getProperty("user.name"));

  private final Path program;
  private final Path folder;
  private final int port;

  private DatabaseProcess(String name) throws IOException {
    program = Path.of("/usr/sbin", name);
    // In CI, a missing program fails the test.
    boolean isCi = !System.getenv().getOrDefault("CI", "").isEmpty();
    assumeTrue(isCi || Files.isExecutable(program), "not installed: " + program);
    port = NodePlace.freePort();
    folder = Files.createTempDirectory(name);
    if (IS_ROOT) {
      Files.setOwner(
          folder,
          folder.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("nobody"));
    }
  }

  /// Starts MariaDB with an empty database, and returns its JDBC URL.
  static String startMariaDb() throws IOException {
    DatabaseProcess server = new DatabaseProcess("mariadbd");
    return server.start(
        "jdbc:mariadb://127.0.0.1:" + server.port + "/test?user=test&createDatabaseIfNotExist=true",
        "--no-defaults",
        "--datadir=" + server.folder,
        "--socket=" + server.folder.resolve("socket"),
        "--bind-address=127.0.0.1",
        "--port=" + server.port,
        // Without accounts, the server needs no system tables, which take seconds to install.
        "--skip-grant-tables",
        "--innodb-log-file-size=16M",
        "--innodb-flush-log-at-trx-commit=0");
  }

  /// Starts PgBouncer with transaction pooling in front of a database, and returns its JDBC URL.
  static String startPgBouncer(String postgresUrl, String database) throws IOException {
    DatabaseProcess server = new DatabaseProcess("pgbouncer");
    // With round robin, a client's consecutive transactions reach different sessions.
    Path settings =
        Files.writeString(
            server.folder.resolve("pgbouncer.ini"),
            """
            [databases]
            %s = host=127.0.0.1 port=%d user=bench
            [pgbouncer]
            listen_addr = 127.0.0.1
            listen_port = %d
            unix_socket_dir =
            auth_type = any
            admin_users = bench
            pool_mode = transaction
            server_round_robin = 1
            ignore_startup_parameters = extra_float_digits
            """
                .formatted(database, portOf(postgresUrl), server.port));
    Files.setOwner(settings, Files.getOwner(server.folder));
    return server.start(
        "jdbc:postgresql://127.0.0.1:%d/%s?user=bench&prepareThreshold=0"
            .formatted(server.port, database),
        settings.toString());
  }

  /// Makes the PgBouncer with this JDBC URL close its sessions instead of lending them again.
  static void reconnectPgBouncer(String url) throws IOException, InterruptedException {
    // The console rejects the settings that the JDBC driver sends when it connects.
    String console = "postgresql://bench@127.0.0.1:" + portOf(url) + "/pgbouncer";
    ExternalProgram.Result psql =
        ExternalProgram.PSQL.run(Path.of("."), "--no-psqlrc", "--command=RECONNECT", console);
    assertEquals(0, psql.status(), psql.output());
  }

  private static int portOf(String url) {
    return URI.create(url.substring("jdbc:".length())).getPort();
  }

  private String start(String url, String... arguments) throws IOException {
    List<String> command = new ArrayList<>();
    if (IS_ROOT) {
      // Both programs refuse to run as root.
      command.addAll(List.of("setpriv", "--reuid=nobody", "--regid=nogroup", "--clear-groups"));
    }
    command.add(program.toString());
    command.addAll(List.of(arguments));
    Path log = folder.resolve("output.log");
    Process process =
        new ProcessBuilder(command)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(process)));
    Await.LONG.until(
        program + " accepts connections",
        () -> {
          assertTrue(process.isAlive(), Files.readString(log));
          return accepts(url);
        });
    return url;
  }

  private static boolean accepts(String url) {
    try {
      DriverManager.getConnection(url).close();
      return true;
    } catch (SQLException starting) {
      return false;
    }
  }

  private void stop(Process process) {
    process.destroyForcibly().onExit().join();
    FileSystemUtils.deleteRecursively(folder.toFile());
  }
}
