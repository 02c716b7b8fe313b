package io.scheduleddb.scheduler.notification;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.job.NotificationFormat;
import io.scheduleddb.testkit.cluster.Json;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Reads a request body as its service's documentation describes. Each method fails if the service
/// would reject the body or interpret its text, and returns the text that people would see.
final class MockServices {
  private MockServices() {}

  static String shownText(NotificationFormat format, String body) {
    return switch (format) {
      case CLOUDEVENTS -> text(Json.object(body), "text");
      case SLACK -> slack(Json.object(body));
      case TEAMS -> teams(body);
      case DISCORD -> discord(Json.object(body));
      case GOOGLE_CHAT -> googleChat(body);
      case PAGERDUTY -> pagerDuty(Json.object(body));
      case ALERTMANAGER -> alertmanager(body);
    };
  }

  /// Slack's "Formatting message text": `&`, `<` and `>` are control characters.
  private static String slack(Map<String, @Nullable Object> message) {
    String text = text(message, "text");
    assertEquals(false, message.get("mrkdwn"));
    assertTrue(text.length() <= 3_000);
    assertFalse(text.replaceAll("&(amp|lt|gt);", "").matches("(?s).*[&<>].*"), text);
    return text.replace("&lt;", "<").replace("&gt;", ">").replace("&amp;", "&");
  }

  /// Teams' "Create an Incoming Webhook", and `TextRun` in the schema of Adaptive Cards.
  private static String teams(String body) {
    assertTrue(body.getBytes(StandardCharsets.UTF_8).length <= 28_000);
    assertFalse(body.contains("{{"), body);
    Map<String, @Nullable Object> message = Json.object(body);
    assertEquals("message", message.get("type"));
    Map<String, @Nullable Object> attachment = Json.objects(message, "attachments").getFirst();
    assertEquals("application/vnd.microsoft.card.adaptive", attachment.get("contentType"));
    Map<String, @Nullable Object> card = Json.child(attachment, "content");
    assertEquals("AdaptiveCard", card.get("type"));
    List<Map<String, @Nullable Object>> blocks = Json.objects(card, "body");
    assertTrue(text(blocks.getFirst(), "text").matches("[A-Za-z: -]+"), "a TextBlock has Markdown");
    Map<String, @Nullable Object> run = Json.objects(blocks.getLast(), "inlines").getFirst();
    assertEquals("TextRun", run.get("type"));
    return text(run, "text");
  }

  /// Discord's "Execute Webhook": up to 2000 characters, and `allowed_mentions`.
  private static String discord(Map<String, @Nullable Object> message) {
    String content = text(message, "content");
    assertTrue(content.length() <= 2_000);
    assertEquals(Map.of("parse", List.of()), message.get("allowed_mentions"));
    String firstLine = content.lines().findFirst().orElseThrow();
    assertFalse(
        firstLine.replaceAll("\\\\\\p{Punct}", "").matches(".*[\\\\*_~`|<\\[#@].*"), content);
    return content.replaceAll("\\\\(\\p{Punct})", "$1");
  }

  /// `google.chat.v1.Message`: unknown fields are errors, and `<…>` is a mention or a link.
  private static String googleChat(String body) {
    assertTrue(body.getBytes(StandardCharsets.UTF_8).length <= 32_000);
    assertEquals(Set.of("text"), Json.object(body).keySet());
    assertFalse(body.contains("<"), body);
    return text(Json.object(body), "text");
  }

  /// PagerDuty's "Send an Alert Event". The routing key is added later.
  private static String pagerDuty(Map<String, @Nullable Object> event) {
    assertEquals("trigger", event.get("event_action"));
    assertTrue(text(event, "dedup_key").length() <= 255);
    Map<String, @Nullable Object> payload = Json.child(event, "payload");
    assertTrue(Set.of("critical", "error", "warning", "info").contains(text(payload, "severity")));
    assertFalse(text(payload, "source").isEmpty());
    assertTrue(text(payload, "summary").length() <= 1_024);
    return text(payload, "summary");
  }

  /// Alertmanager's "Alerts API". `NotificationsIT` uses the real program.
  private static String alertmanager(String body) {
    Map<String, @Nullable Object> alert =
        Json.objects(Json.object("{\"a\":" + body + "}"), "a").getFirst();
    assertTrue(Json.child(alert, "labels").containsKey("alertname"));
    assertTrue(
        Instant.parse(text(alert, "startsAt")).isBefore(Instant.parse(text(alert, "endsAt"))));
    return text(Json.child(alert, "annotations"), "summary");
  }

  private static String text(Map<String, @Nullable Object> object, String name) {
    return Objects.requireNonNull(Json.text(object, name), name);
  }
}
