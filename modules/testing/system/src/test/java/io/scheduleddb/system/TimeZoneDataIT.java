package io.scheduleddb.system;

import static io.scheduleddb.system.NodeUnderTest.IMAGE;
import static io.scheduleddb.system.NodeUnderTest.WAIT_TIMEOUT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.server.zones.TzdbFile;
import io.scheduleddb.server.zones.ZoneDatabase;
import io.scheduleddb.testkit.cluster.ApiClient;
import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.ServerProcess;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The image's time zone data, and an update of it by the operator.
class TimeZoneDataIT {
  /// When 09:00 is on January 4, 2027. Data older than 2026f is an hour off for some of these.
  private static final Map<String, String> NINE_IN_UTC =
      Map.of(
          "America/Vancouver", "16:00",
          "America/Edmonton", "15:00",
          "America/Winnipeg", "14:00",
          "America/Havana", "13:00",
          "Africa/Casablanca", "09:00",
          "Europe/Berlin", "08:00",
          "SystemV/EST5", "14:00");

  @TempDir private Path folder;

  @Test
  void isCurrentAndCanBeUpdatedWithoutARebuild() throws Exception {
    ZoneDatabase builtIn = TzdbFile.read(IMAGE.resolve("lib/tzdb.dat"));
    // The image must prefer its own data to this.
    Map<String, String> settings = Map.of("TIME_ZONE_DATA", data("2019c", builtIn));
    try (ServerProcess node = ServerProcess.started(IMAGE, folder, settings)) {
      ApiClient api = node.awaitHealthy(WAIT_TIMEOUT).api();
      assertContains("event=time-zone-data-ignored", node.output());
      assertContains("version=" + builtIn.version() + " source=built-in", node.output());
      for (Map.Entry<String, String> zone : NINE_IN_UTC.entrySet()) {
        String job = simulation(zone.getKey());
        assertContains(
            "\"scheduled_at\":\"2027-01-04T" + zone.getValue() + ":00",
            api.post("/simulate", job).body());
      }
      create(api, "moves", "Asia/Tokyo");
      create(api, "stays", "Asia/Seoul");
      node.terminate(WAIT_TIMEOUT);

      node.set("TIME_ZONE_DATA", data("2999a", builtIn)).start().awaitHealthy(WAIT_TIMEOUT);
      Await.within(WAIT_TIMEOUT)
          .until(
              "the node logs the time zone impact",
              () -> node.output().contains("event=time-zone-impact"),
              node::output);
      assertContains("version=2999a jobs=1 unknown_zone=0", node.output());
      String metrics = api.get("/metrics").body();
      assertContains("scheduled_db_time_zone_data_info{version=\"2999a\"", metrics);
      assertContains("scheduled_db_time_zone_affected_jobs 1", metrics);

      assertEquals(
          0, node.run(WAIT_TIMEOUT, "cluster", "reschedule", "-s", node.url()), node::output);
      assertContains("1 job rescheduled with time zone data 2999a", node.output());
      assertContains("2999-01-01T00:30:00", api.get("/jobs/moves/status").body());
      assertContains("2999-01-01T00:00:00", api.get("/jobs/stays/status").body());
    }
  }

  /// Writes a copy of the data in which Tokyo is half an hour behind its real time.
  private String data(String version, ZoneDatabase original) throws Exception {
    ZoneDatabase changed = new ZoneDatabase(version);
    changed.put("Asia/Tokyo", ZoneOffset.of("+08:30").getRules());
    changed.addMissingFrom(original);
    TzdbFile.write(changed, folder.resolve(version + ".dat"));
    return folder.resolve(version + ".dat").toString();
  }

  private static String simulation(String zone) {
    return """
    {"cron_expression":"0 9 * * *","time_zone":"%s","webhook_url":"http://127.0.0.1:9/",
     "from":"2027-01-04T00:00:00Z","to":"2027-01-05T00:00:00Z"}
    """
        .formatted(zone);
  }

  private static void create(ApiClient api, String id, String zone) throws Exception {
    String job =
        """
        {"id":"%s","cron_expression":"0 9 1 1 *","time_zone":"%s",
         "start_date":"2998-06-01T00:00:00Z","webhook_url":"http://127.0.0.1:9/"}
        """
            .formatted(id, zone);
    ApiClient.Response response = api.post("/jobs", job);
    assertEquals(201, response.status(), response.body());
  }

  private static void assertContains(String expected, String text) {
    assertTrue(text.contains(expected), () -> "no " + expected + " in " + text);
  }
}
