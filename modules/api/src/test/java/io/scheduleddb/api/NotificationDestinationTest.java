package io.scheduleddb.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.delivery.Notification;
import io.scheduleddb.api.delivery.NotificationMask;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.NotificationDestination;
import io.scheduleddb.api.job.NotificationFormat;
import io.scheduleddb.api.job.NotificationRule;
import io.scheduleddb.api.job.Target.Header;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// The stored form of notification rules.
class NotificationDestinationTest {
  private static final String URL = "https://example.com/a?format=slack&b=c d";
  private static final String CHARACTERS = "ab:/ &=%+{}#é\t";

  private static String text(Random random) {
    StringBuilder text = new StringBuilder();
    random
        .ints(random.nextInt(8), 0, CHARACTERS.length())
        .forEach(i -> text.append(CHARACTERS.charAt(i)));
    return text.toString();
  }

  @Test
  void aPlainRuleIsStoredAsInTheFirstRelease() {
    assertEquals("3 " + URL, new NotificationRule(URL, 3).text());
    assertEquals(new NotificationRule(URL, 3), NotificationRule.parse("3 " + URL));
    assertEquals(new NotificationRule(null, 3), NotificationRule.parse("3"));
  }

  @Test
  void everyDestinationSurvivesItsTextWithAndWithoutANamespace() {
    Random random = new Random(1);
    for (int i = 0; i < 2_000; i++) {
      NotificationFormat format =
          NotificationFormat.values()[random.nextInt(NotificationFormat.values().length)];
      List<Header> headers =
          IntStream.range(0, random.nextInt(3))
              .mapToObj(number -> new Header(text(random) + number, text(random)))
              .toList();
      String key = format == NotificationFormat.PAGERDUTY ? text(random) : null;
      NotificationDestination destination = new NotificationDestination(URL, format, headers, key);
      NotificationRule rule = new NotificationRule(2, destination);
      assertEquals(rule, NotificationRule.parse(rule.text()));
      for (NamespaceName namespace : List.of(NamespaceName.DEFAULT, new NamespaceName("team"))) {
        Notification.Place place = place(namespace.qualify(destination.text()));
        assertEquals(destination, place.destination());
        assertEquals(namespace, place.namespace());
      }
    }
  }

  private static Notification.Place place(String address) {
    return new Notification.Place(address, true, 1, 1, Instant.EPOCH);
  }

  @Test
  void theMaskKeepsOnlyTheOrigin() {
    assertEquals(
        "https://a.test:81/********", NotificationMask.url("https://user:pw@a.test:81?key=1"));
    assertTrue(NotificationMask.isMasked("https://a.test:81/********"));
    assertFalse(NotificationMask.isMasked("https://a.test/files/********"));
  }

  @Test
  void aNotificationJobIsRecognizedByItsId() {
    for (long millis : new long[] {-5, 0, 1_800_000_000_000L}) {
      assertTrue(
          new JobId("team/" + Notification.jobName(7, 1, Instant.ofEpochMilli(millis)))
              .isNotification());
    }
    assertTrue(Notification.overflowJob(NamespaceName.DEFAULT).isNotification());
    assertFalse(new JobId("notice-2030-01-31").isNotification());
  }
}
