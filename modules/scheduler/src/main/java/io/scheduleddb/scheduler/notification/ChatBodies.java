package io.scheduleddb.scheduler.notification;

import io.scheduleddb.api.JsonText;
import java.util.List;
import java.util.function.IntFunction;

/// Builds the request bodies for chat services. Job names and error messages are user text, which
/// must never become a mention or a link with a misleading label.
final class ChatBodies {
  /// Discord's limit for the message text. The other services allow more, and few messages come
  /// close to it.
  private static final int MAX_TEXT_BYTES = 2_000;

  /// A longer link is omitted, to leave room for the text.
  private static final int MAX_LINK_BYTES = 1_000;

  private static final String DISCORD_MARKUP = "\\*_~`|<>[]#-@";

  /// Discord's message flag that disables link previews.
  private static final int SUPPRESS_EMBEDS = 1 << 2;

  private ChatBodies() {}

  /// Slack parses `&`, `<` and `>` even if `mrkdwn` is off.
  static JsonText slack(NotificationMessage message) {
    IntFunction<String> escape =
        c ->
            switch (c) {
              case '&' -> "&amp;";
              case '<' -> "&lt;";
              case '>' -> "&gt;";
              default -> Character.toString(c);
            };
    return new JsonText()
        .with("text", textAndLink(message, escape))
        .with("mrkdwn", false)
        .with("unfurl_links", false);
  }

  /// An empty `parse` list disables all mentions.
  static JsonText discord(NotificationMessage message) {
    IntFunction<String> escape =
        c -> (DISCORD_MARKUP.indexOf(c) < 0 ? "" : "\\") + Character.toString(c);
    return new JsonText()
        .with("content", textAndLink(message, escape))
        .with("allowed_mentions", new JsonText().withArray("parse", List.of()))
        .with("flags", SUPPRESS_EMBEDS);
  }

  /// Google Chat rejects unknown fields. Its text has no escape sequences, so the brackets that
  /// enclose mentions and links are replaced with similar characters.
  static JsonText googleChat(NotificationMessage message) {
    IntFunction<String> escape = c -> c == '<' ? "‹" : c == '>' ? "›" : Character.toString(c);
    return new JsonText().with("text", textAndLink(message, escape));
  }

  private static String textAndLink(NotificationMessage message, IntFunction<String> escape) {
    String link = message.link();
    String end = link == null || BoundedText.bytes(link) > MAX_LINK_BYTES ? "" : "\n" + link;
    return BoundedText.of(message.summary(), MAX_TEXT_BYTES - BoundedText.bytes(end), escape) + end;
  }

  /// A Teams workflow expects an Adaptive Card. User text goes into a `TextRun`, which doesn't
  /// support Markdown but does evaluate functions such as `{{DATE(…)}}`.
  static JsonText teams(NotificationMessage message) {
    String text = BoundedText.of(message.summary().replaceAll("\\{(?=\\{)", "{ "), MAX_TEXT_BYTES);
    JsonText heading =
        element("TextBlock")
            .with("text", "Scheduled-DB: " + message.event())
            .with("weight", "Bolder");
    JsonText paragraph =
        element("RichTextBlock")
            .withArray("inlines", List.of(element("TextRun").with("text", text)));
    JsonText card =
        element("AdaptiveCard")
            .with("$schema", "http://adaptivecards.io/schemas/adaptive-card.json")
            .with("version", "1.2")
            .withArray("body", List.of(heading, paragraph));
    if (message.link() != null) {
      JsonText open =
          element("Action.OpenUrl").with("title", "Open the dashboard").with("url", message.link());
      card.withArray("actions", List.of(open));
    }
    JsonText attachment =
        new JsonText()
            .with("contentType", "application/vnd.microsoft.card.adaptive")
            .with("content", card);
    return element("message").withArray("attachments", List.of(attachment));
  }

  private static JsonText element(String type) {
    return new JsonText().with("type", type);
  }
}
