package io.scheduleddb.scheduler.notification;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.params.provider.EnumSource.Mode.EXCLUDE;

import io.scheduleddb.api.JsonText;
import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.NotificationDestination;
import io.scheduleddb.api.job.NotificationFormat;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.job.Target.Header;
import io.scheduleddb.scheduler.notification.NotificationMessage.Alert;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Each service accepts its request and shows user text as text.
class NotificationRequestsTest {
  private static final NotificationOrigin ORIGIN =
      new NotificationOrigin(new UUID(1, 2).toString(), null);
  private static final String LINK = "https://jobs.test/ui#/jobs/report";
  private static final Instant AT = Instant.parse("2030-01-01T00:00:00Z");
  private static final List<String> FRAGMENTS =
      List.of(
          "<!channel>",
          "<users/all>",
          "@everyone",
          "<@1>",
          "[a](http://b.test)",
          "{{DATE(x)}}",
          "{",
          "&amp;",
          "\\",
          "\"",
          "**",
          "`",
          "\n",
          "\u202e",
          "😀",
          "é",
          "a");

  private static Target.Http request(NotificationFormat format, String jobId, String text) {
    JobId job = new JobId(jobId);
    NamespaceName in = job.namespace();
    Alert alert = new Alert(Alert.Kind.JOB, job.value(), AT.plusSeconds(60));
    JsonText details = new JsonText().with("text", text);
    NotificationMessage message =
        new NotificationMessage("n", "failed", in, job, AT, text, details, LINK, alert);
    String key = format == NotificationFormat.PAGERDUTY ? "key" : null;
    var to =
        new NotificationDestination("http://a.test/", format, List.of(new Header("X-A", "b")), key);
    return new NotificationRequests(ORIGIN, Duration.ofSeconds(1)).of(message, to, null);
  }

  private static String shown(NotificationFormat format, String jobId, String text) {
    return MockServices.shownText(
        format, Objects.requireNonNull(request(format, jobId, text).payload()));
  }

  @ParameterizedTest
  @EnumSource(value = NotificationFormat.class, mode = EXCLUDE, names = "CLOUDEVENTS")
  void markupInAJobsNameIsShownAsItWasWritten(NotificationFormat format) {
    String text = "<!channel> @everyone [a](http://b.test) *x* &amp; \\ failed";
    String expected =
        format == NotificationFormat.GOOGLE_CHAT ? text.replace("<!channel>", "‹!channel›") : text;
    assertEquals("team: " + expected, shown(format, "team/report", text).replace("\n" + LINK, ""));
  }

  @ParameterizedTest
  @EnumSource(value = NotificationFormat.class, mode = EXCLUDE, names = "CLOUDEVENTS")
  @Tag("extended")
  void anyTextFitsTheLimitsAndStaysOnOneLine(NotificationFormat format) {
    Random random = new Random(format.text().hashCode());
    String longestId = "n".repeat(NamespaceName.MAX_LENGTH) + "/" + "j".repeat(128);
    for (int i = 0; i < 100; i++) {
      StringBuilder text = new StringBuilder();
      random
          .ints(random.nextInt(900), 0, FRAGMENTS.size())
          .forEach(n -> text.append(FRAGMENTS.get(n)));
      String shown = shown(format, longestId, text.toString()).replace("\n" + LINK, "");
      assertFalse(shown.matches("(?s).*[\n\u202e\ufffd].*"), shown);
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"SLACK", "DISCORD", "GOOGLE_CHAT"})
  void aTruncatedTextKeepsItsLink(NotificationFormat format) {
    assertTrue(shown(format, "report", "&*".repeat(2_000)).endsWith("…\n" + LINK));
  }

  @ParameterizedTest
  @EnumSource
  void onlyACloudEventHasItsAttributesAndEveryFormatHasCustomHeaders(NotificationFormat format) {
    List<Header> headers = request(format, "report", "text").headers();
    assertTrue(headers.contains(new Header("X-A", "b")));
    assertEquals(
        format == NotificationFormat.CLOUDEVENTS,
        headers.contains(new Header("ce-source", "urn:uuid:" + ORIGIN.cluster())));
  }

  @Test
  void textThatExactlyFitsIsNotTruncated() {
    assertEquals("abcde", BoundedText.of("abcde", 5));
    assertEquals("ab…", BoundedText.of("abcdef", 5));
  }
}
