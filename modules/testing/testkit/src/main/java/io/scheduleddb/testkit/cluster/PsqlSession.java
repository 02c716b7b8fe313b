package io.scheduleddb.testkit.cluster;

import java.io.IOException;
import java.nio.charset.StandardCharsets;

/// A connection through `psql`, for modules that have no JDBC driver.
public final class PsqlSession implements AutoCloseable {
  private static final String END = "end-of-output";

  private final Process psql;

  public PsqlSession(PostgresServer server) throws IOException {
    psql =
        new ProcessBuilder("psql", "-XqAt", "-v", "ON_ERROR_STOP=1", server.connectionUri())
            .redirectErrorStream(true)
            .start();
  }

  /// Runs statements that end with a semicolon, and returns their output.
  public String run(String sql) throws IOException {
    psql.outputWriter(StandardCharsets.UTF_8).append(sql + "\n\\echo " + END + "\n").flush();
    StringBuilder output = new StringBuilder();
    while (true) {
      String line = psql.inputReader(StandardCharsets.UTF_8).readLine();
      if (line == null) {
        throw new IOException("psql has exited: " + output);
      }
      if (line.equals(END)) {
        return output.toString();
      }
      output.append(line).append('\n');
    }
  }

  @Override
  public void close() {
    psql.destroy();
  }
}
