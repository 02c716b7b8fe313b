package io.scheduleddb.sdk;

import io.scheduleddb.testkit.cluster.ExternalProgram;
import io.scheduleddb.testkit.cluster.PostgresServer;
import java.io.IOException;
import java.util.Objects;
import org.junit.jupiter.api.Assumptions;

/// One PostgreSQL server for all tests of a JVM. To test another database instead, put its driver
/// on the class path and set the system property `outbox.database` to its JDBC URL.
public final class TestDatabase {
  private static String url = System.getProperty("outbox.database");

  private TestDatabase() {}

  /// Returns the JDBC URL, or skips the test if PostgreSQL isn't installed.
  public static synchronized String url() throws IOException, InterruptedException {
    if (url == null) {
      String missing = ExternalProgram.missing(ExternalProgram.PSQL);
      Assumptions.assumeTrue(missing == null, missing);
      PostgresServer server =
          PostgresServer.start(
              Objects.requireNonNull(
                  PostgresServer.programs(), "the PostgreSQL server isn't installed"));
      Runtime.getRuntime().addShutdownHook(new Thread(server::close));
      url = server.url();
    }
    return url;
  }
}
