package io.scheduleddb.server.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.job.JobNotifications;
import io.scheduleddb.api.job.NotificationDestination;
import io.scheduleddb.api.job.NotificationFormat;
import io.scheduleddb.api.job.NotificationRule;
import io.scheduleddb.api.job.Target.Header;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The settings for the cluster's notification rules.
class NotificationSettingsTest {
  private static final String URL = "http://a.test/";

  private static JobNotifications read(String... flags) {
    return NotificationSettings.read(new SettingSource(List.of(flags), Map.of()));
  }

  @Test
  void readsTheFormatHeadersAndRoutingKey() {
    List<Header> headers =
        List.of(new Header("Authorization", "Bearer {secret:t}"), new Header("X-A", "b,c"));
    assertEquals(
        new JobNotifications(
            new NotificationRule(
                1,
                new NotificationDestination(
                    URL, NotificationFormat.PAGERDUTY, headers, "{secret:k}")),
            new NotificationRule(
                1,
                new NotificationDestination(URL, NotificationFormat.GOOGLE_CHAT, List.of(), null))),
        read(
            "--on-failure-url=" + URL,
            "--on-failure-format=PagerDuty",
            "--on-failure-routing-key={secret:k}",
            "--on-failure-headers=X-A=b%2Cc,Authorization=Bearer {secret:t}",
            "--on-success-url=" + URL,
            "--on-success-format=google_chat"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--on-failure-format=pagerduty | ON_FAILURE_ROUTING_KEY is required",
        "--on-failure-routing-key=SECRET | only for the format pagerduty",
        "--on-failure-headers=A: SECRET | name=value",
        "--on-failure-headers=A=SECRET%0Ab | not allowed in a header",
        "--on-failure-headers=Host=SECRET | reserved",
        "--on-failure-headers=a=SECRET,A=SECRET | appears twice",
        "--on-failure-overdue-after=0s | from 1m to 30d",
        "--on-success-format=alertmanager | must be one of",
        "--on-success-format=slack | ON_SUCCESS_FORMAT needs ON_SUCCESS_URL"
      })
  void rejectsAnInvalidOptionWithoutShowingCredentials(String flag, String expected) {
    String message =
        String.valueOf(
            assertThrows(InvalidSettingException.class, () -> read("--on-failure-url=" + URL, flag))
                .getMessage());
    assertTrue(message.contains(expected), message);
    assertFalse(message.contains("SECRET"), message);
  }

  @Test
  void theOverdueLimitNeedsNoUrl() {
    assertEquals(
        new NotificationRule(NotificationRule.INHERITED, null, Duration.ofHours(4)),
        read("--on-failure-overdue-after=4h").onFailure());
  }

  @Test
  void theOverdueLimitCanBeNone() {
    String url = "--on-failure-url=" + URL;
    String limit = "--on-failure-overdue-after=none";
    assertEquals(NotificationRule.NEVER_OVERDUE, read(url, limit).overdueAfter());
  }
}
