package io.scheduleddb.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.delivery.Notice;
import io.scheduleddb.api.delivery.NoticeMask;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobNotices;
import io.scheduleddb.api.job.NoticeDestination;
import io.scheduleddb.api.job.NoticeFormat;
import io.scheduleddb.api.job.NoticeRule;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.job.Target.Header;
import io.scheduleddb.api.log.LogFormat;
import io.scheduleddb.api.log.NoticeCommand;
import io.scheduleddb.api.log.QueueCommand;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// The stored form of notification rules.
class NoticeDestinationTest {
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
    assertEquals("3 " + URL, new NoticeRule(URL, 3).text());
    assertEquals(new NoticeRule(URL, 3), NoticeRule.parse("3 " + URL));
    assertEquals(new NoticeRule(null, 3), NoticeRule.parse("3"));
  }

  @Test
  void everyDestinationSurvivesItsTextWithAndWithoutANamespace() {
    Random random = new Random(1);
    for (int i = 0; i < 2_000; i++) {
      NoticeFormat format = NoticeFormat.values()[random.nextInt(NoticeFormat.values().length)];
      List<Header> headers =
          IntStream.range(0, random.nextInt(3))
              .mapToObj(number -> new Header(text(random) + number, text(random)))
              .toList();
      String key = format == NoticeFormat.PAGERDUTY ? text(random) : null;
      NoticeDestination destination = new NoticeDestination(URL, format, headers, key);
      NoticeRule rule = new NoticeRule(2, destination);
      assertEquals(rule, NoticeRule.parse(rule.text()));
      for (NamespaceName namespace : List.of(NamespaceName.DEFAULT, new NamespaceName("team"))) {
        Notice.Place place = place(namespace.qualify(destination.text()));
        assertEquals(destination, place.destination());
        assertEquals(namespace, place.namespace());
      }
    }
  }

  private static Notice.Place place(String address) {
    return new Notice.Place(address, true, 1, 1, Instant.EPOCH);
  }

  private static List<Integer> logFormats(NoticeDestination destination) {
    JobNotices rules = new JobNotices(null, new NoticeRule(1, destination));
    return List.of(
        LogFormat.of(new NoticeCommand.SetDefaultNotices(rules)),
        LogFormat.of(
            new NoticeCommand.SendNotices(null, place(destination.text()), List.of(), false)),
        LogFormat.of(
            new QueueCommand.PutQueue(
                new Queue("q", null, 0, 1, false, null, null, rules, null), false)));
  }

  @Test
  void onlyADestinationWithOptionsNeedsTheNewLogFormat() {
    assertEquals(List.of(17, 17, 17), logFormats(new NoticeDestination(URL)));
    assertEquals(
        List.of(18, 18, 18),
        logFormats(new NoticeDestination(URL, NoticeFormat.SLACK, List.of(), null)));
    List<Header> headers = List.of(new Header("A", "b"));
    assertEquals(
        List.of(18, 18, 18),
        logFormats(new NoticeDestination(URL, NoticeFormat.CLOUDEVENTS, headers, null)));
  }

  @Test
  void theMaskKeepsOnlyTheOrigin() {
    assertEquals("https://a.test:81/********", NoticeMask.url("https://user:pw@a.test:81?key=1"));
    assertTrue(NoticeMask.isMasked("https://a.test:81/********"));
    assertFalse(NoticeMask.isMasked("https://a.test/files/********"));
  }

  @Test
  void aNotificationJobIsRecognizedByItsId() {
    for (long millis : new long[] {-5, 0, 1_800_000_000_000L}) {
      assertTrue(
          new JobId("team/" + Notice.jobName(7, 1, Instant.ofEpochMilli(millis))).isNotice());
    }
    assertTrue(Notice.overflowJob(NamespaceName.DEFAULT).isNotice());
    assertFalse(new JobId("notice-2030-01-31").isNotice());
  }
}
