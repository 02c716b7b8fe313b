package io.scheduleddb.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

/// `notifications test`, and the options of a job's notification rules.
class NotificationCommandsTest extends CommandLineTest {
  private static final String TEST = "POST /notifications/test";

  @Test
  void showsTheResponseAndFailsIfTheServiceRefuses() {
    responses.put(
        TEST,
        "{\"delivered\":false,\"format\":\"slack\",\"http_status\":403,\"response_excerpt\":\"no\\u001btoken\",\"error_type\":\"http_error\"}");
    assertEquals(1, run("notifications", "test", "--job", "a"), this::err);
    assertEquals(List.of(TEST + " {\"job\":\"a\"}"), requests);
    assertEquals(
        """
        Result:   not delivered
        Format:   slack
        Status:   403
        Response: no token
        Error:    http_error
        """,
        out());
  }

  @Test
  void sendsARuleThatIsNotStored() {
    responses.put(TEST, "{\"delivered\":true}");
    assertEquals(
        0,
        run("notifications", "test", "--url", "u", "--routing-key", "k", "--header", "A=b=c"),
        this::err);
    assertEquals(
        List.of(TEST + " {\"url\":\"u\",\"routing_key\":\"k\",\"headers\":{\"A\":\"b=c\"}}"),
        requests);
    assertEquals(64, run("notifications", "test", "--header", "A: b"));
  }

  @Test
  void settingAFormatKeepsTheUrlOfTheOption() {
    responses.put("POST /jobs", "{\"id\":\"a\"}");
    run("jobs", "create", "--in", "1h", "--on-failure", "u", "--set", "on_failure.format=slack");
    assertTrue(
        requests.getLast().contains("\"on_failure\":{\"url\":\"u\",\"format\":\"slack\"}"),
        requests::toString);
  }
}
