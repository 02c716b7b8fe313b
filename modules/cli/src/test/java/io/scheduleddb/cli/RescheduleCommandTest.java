package io.scheduleddb.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

/// `cluster reschedule`.
class RescheduleCommandTest extends CommandLineTest {
  private static final String LIST = "GET /admin/tz-impact";
  private static final String APPLY = "POST /admin/tz-impact/apply";
  private static final String EMPTY_PAGE =
      "{\"zone_data\":\"2026f\",\"jobs\":[],\"next_cursor\":\"c\"}";

  private static String page(String scheduledWith, String moreFields) {
    return """
    {"zone_data":"2026f","jobs":[{"job_id":"a","namespace":"billing","time_zone":"America/Havana",
     "zone_known":true,"reckoned_by":"%s","next_due":{"local_time":"2027-01-04T10:00:00.000-04:00"},
     "due_here":{"local_time":"2027-01-04T09:00:00.000-04:00"}%s}]}
    """
        .formatted(scheduledWith, moreFields);
  }

  @Test
  void followsEveryPageInAllNamespaces() {
    environment.put("SCHEDULED_DB_NAMESPACE", "other");
    responses.put(LIST, page("2026a", ""));
    responses.put(APPLY, EMPTY_PAGE);
    responses.put(APPLY + "?cursor=c", page("2026a", ",\"rescheduled\":true"));
    assertEquals(0, run("cluster", "reschedule"), this::err);
    assertEquals(
        "billing a America/Havana 2027-01-04T10:00:00-04:00 2027-01-04T09:00:00-04:00 rescheduled",
        out().lines().toList().getLast().replaceAll(" +", " "));
    assertEquals("1 job rescheduled with time zone data 2026f.\n", err());
  }

  @Test
  void aDryRunOnlyReads() {
    responses.put(LIST, page("2026a", ""));
    assertEquals(0, run("cluster", "reschedule", "--dry-run"), this::err);
    assertEquals(List.of(LIST, LIST), requests);
    assertEquals("1 job would be rescheduled with time zone data 2026f.\n", err());
  }

  @Test
  void aNodeWithOlderDataChangesNothingUnlessForced() {
    responses.put(LIST, EMPTY_PAGE);
    responses.put(LIST + "?cursor=c", page("2027a", ""));
    responses.put(APPLY, page("2027a", ",\"rescheduled\":true"));
    assertEquals(1, run("cluster", "reschedule"));
    assertTrue(err().contains("scheduled with the newer 2027a"), this::err);
    assertEquals(List.of(LIST, LIST + "?cursor=c"), requests);
    assertEquals(1, run("cluster", "reschedule", "--dry-run"));
    assertEquals(0, run("cluster", "reschedule", "--force"), this::err);
  }

  @Test
  void failsIfAJobWasSkipped() {
    responses.put(LIST, page("2026a", ""));
    responses.put(APPLY, page("2026a", ",\"rescheduled\":false"));
    assertEquals(1, run("cluster", "reschedule"));
    assertTrue(err().contains("Run this again"), this::err);
  }
}
