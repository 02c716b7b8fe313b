package io.scheduleddb.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.store.MigrationProgress;
import io.scheduleddb.api.telemetry.Tracing;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

final class RestServerTest {
  private static final String BODY =
      "{\"id\":\"a\",\"timestamp\":\"2030-01-01T00:00:00Z\",\"webhook_url\":\"http://h/x\"}";

  @Test
  void answersProbesBeforeItServes() {
    try (RunningServer server = RunningServer.starting()) {
      assertEquals(200, server.get("/health/live").statusCode());
      assertEquals(503, server.get("/health/started").statusCode());
      assertEquals(503, server.get("/health/ready").statusCode());
      assertEquals(503, server.get("/health").statusCode());
      var refused = server.create(BODY);
      assertEquals(503, refused.statusCode());
      assertEquals("1", refused.headers().firstValue("Retry-After").orElse(""));
      server.serve();
      assertEquals(200, server.get("/health/ready").statusCode());
      assertEquals(200, server.get("/health/started").statusCode());
    }
  }

  @Test
  void aMigratingNodePassesTheProbesThatWouldRestartIt() {
    try (RunningServer server = RunningServer.starting()) {
      MigrationProgress progress = new MigrationProgress();
      server.rest.watch(progress);
      assertEquals(503, server.get("/health/started").statusCode());
      progress.track(
          30,
          31,
          () -> {
            progress.step("job specs", 10);
            progress.advance(3);
            progress.advance(4);
            assertEquals(200, server.get("/health/started").statusCode());
            assertEquals(200, server.get("/health/live").statusCode());
            assertEquals(503, server.get("/health/ready").statusCode());
            String expected = "migrating the store from schema 30 to 31: job specs, 7 of 10 rows";
            assertTrue(server.get("/health").body().contains(expected));
            assertTrue(server.create(BODY).body().contains("is starting: " + expected));
          });
      assertEquals(200, server.get("/health/started").statusCode());
      assertFalse(server.get("/health").body().contains("migrating"));
    }
  }

  @Test
  void createsAJobAndShowsIt() {
    try (RunningServer server = RunningServer.serving()) {
      var created = server.create(BODY);
      assertEquals(201, created.statusCode());
      assertEquals("/jobs/a", created.headers().firstValue("Location").orElse(""));
      assertEquals("\"1\"", created.headers().firstValue("ETag").orElse(""));
      assertEquals("42", created.headers().firstValue("Scheduled-Db-Index").orElse(""));
      assertEquals(200, server.create(BODY).statusCode());
      assertEquals(created.body(), server.get("/jobs/a").body());
      assertTrue(server.get("/metrics").body().contains("scheduled_db_"));
    }
  }

  @Test
  void refusesToStartOnAPortThatIsTaken() {
    try (RunningServer server = RunningServer.serving()) {
      WebOptions same =
          new WebOptions(
              "127.0.0.1",
              server.rest.port(),
              "n2",
              "1.2.3",
              WebOptions.Access.open(null),
              Path.of("target"),
              null,
              WebOptions.Limits.DEFAULT,
              null,
              List::of,
              WebOptions.Browsers.DEFAULT);
      var refused =
          assertThrows(IllegalStateException.class, () -> RestServer.start(same, Tracing.NONE));
      String message = String.valueOf(refused.getMessage());
      assertTrue(message.contains(":" + server.rest.port()), message);
      assertTrue(message.contains("HTTP_PORT") && message.contains("--port"), message);
      assertEquals(200, server.get("/health/ready").statusCode());
    }
  }
}
