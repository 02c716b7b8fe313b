package io.scheduleddb.web.resource;

import static io.scheduleddb.web.json.Scalars.field;

import io.scheduleddb.api.JsonBuffer;
import io.scheduleddb.api.job.NotificationDestination;
import io.scheduleddb.api.job.NotificationFormat;
import io.scheduleddb.api.job.NotificationOptionsCheck;
import io.scheduleddb.api.job.NotificationRule;
import io.scheduleddb.api.job.Target.Header;
import io.scheduleddb.web.json.InvalidFieldException;
import io.scheduleddb.web.json.JsonInput;
import io.scheduleddb.web.json.ObjectReader.FieldReader;
import io.scheduleddb.web.json.Scalars;
import jakarta.json.stream.JsonParser.Event;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Parses and writes `url`, `format`, `headers` and `routing_key`, which appear both in
/// notification rules and in requests to send a test notification.
final class NotificationDestinationFields {
  private static final Map<String, NotificationFormat> FORMATS = new LinkedHashMap<>();

  static {
    for (NotificationFormat format : NotificationFormat.values()) {
      FORMATS.put(format.text(), format);
    }
  }

  private @Nullable String url;
  private @Nullable NotificationFormat format;
  private List<Header> headers = List.of();
  private @Nullable String routingKey;

  /// Returns a modifiable table of field readers for an object that contains these fields.
  static <T> Map<String, FieldReader<T>> table(Function<T, NotificationDestinationFields> part) {
    Map<String, FieldReader<T>> table = new HashMap<>();
    table.put("url", field(NotificationDestinationFields::url, (f, v) -> part.apply(f).url = v));
    table.put(
        "format", field(in -> Scalars.choice(in, FORMATS), (f, v) -> part.apply(f).format = v));
    table.put(
        "headers",
        field(NotificationDestinationFields::headers, (f, v) -> part.apply(f).headers = v));
    table.put(
        "routing_key",
        field(
            in -> Scalars.word(in, NotificationOptionsCheck.MAX_ROUTING_KEY_CHARACTERS),
            (f, v) -> part.apply(f).routingKey = v));
    return table;
  }

  static String url(JsonInput in) {
    return in.event() == Event.VALUE_STRING && in.text().strip().equals(NotificationRule.NOBODY)
        ? NotificationRule.NOBODY
        : UrlField.read(in);
  }

  private static List<Header> headers(JsonInput in) {
    List<Header> headers =
        HeaderFields.read(
            in, NotificationOptionsCheck.MAX_HEADERS, NotificationOptionsCheck::headerName);
    HeaderFields.check("", () -> NotificationOptionsCheck.headerSize(headers));
    return headers;
  }

  /// Returns the destination, or null if there is no URL.
  ///
  /// @param failures whether the destination is notified of failures rather than successes
  /// @throws InvalidFieldException if the fields contradict each other
  @Nullable NotificationDestination destination(boolean failures) {
    if (url == null || url.equals(NotificationRule.NOBODY)) {
      if (format != null || !headers.isEmpty() || routingKey != null) {
        throw new InvalidFieldException(
            "/url",
            "must be an http or https URL if format, headers or routing_key is set; an inherited"
                + " URL keeps its own");
      }
      return url == null ? null : new NotificationDestination(url);
    }
    NotificationFormat chosen = Objects.requireNonNullElse(format, NotificationFormat.CLOUDEVENTS);
    if (!failures) {
      HeaderFields.check("/format", () -> NotificationOptionsCheck.successFormat(chosen));
    }
    HeaderFields.check(
        "/routing_key", () -> NotificationOptionsCheck.routingKey(routingKey, chosen));
    return new NotificationDestination(url, chosen, headers, routingKey);
  }

  /// Writes the members that differ from their defaults.
  static void write(NotificationDestination destination, JsonBuffer out) {
    out.name("url").text(destination.url());
    if (destination.format() != NotificationFormat.CLOUDEVENTS) {
      out.name("format").text(destination.format().text());
    }
    out.maybeText("routing_key", destination.routingKey());
    if (!destination.headers().isEmpty()) {
      out.name("headers").open('{');
      destination.headers().forEach(header -> out.name(header.name()).text(header.value()));
      out.close('}');
    }
  }
}
