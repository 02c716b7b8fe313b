package io.scheduleddb.api.job;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.scheduleddb.api.Invariant;
import io.scheduleddb.api.job.Target.Header;
import io.scheduleddb.api.secret.SecretText;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The recipient of notifications, and the request format that the recipient expects.
///
/// The log and the store hold a destination as [#text]. A *plain* destination receives CloudEvents
/// without additional headers, and its text is just the URL, as in release 1.0. Other destinations
/// need log format 18, and their text has form-encoded options before the URL:
/// `format=slack&header:X-Team=billing https://…`.
///
/// @param url an `http` or `https` URL, or [NotificationRule#NOBODY]
/// @param headers additional request headers, sorted by name
/// @param routingKey the integration key for [NotificationFormat#PAGERDUTY]; otherwise null
/// @param includeOutput whether a failure notification quotes the log of the last attempt; needs
///   log format 19
public record NotificationDestination(
    String url,
    NotificationFormat format,
    List<Header> headers,
    @Nullable String routingKey,
    boolean includeOutput) {

  private static final String FORMAT = "format";
  private static final String ROUTING_KEY = "routing_key";
  private static final String INCLUDE_OUTPUT = "include_output";
  private static final String HEADER = "header:";
  private static final Pattern FORMAT_OPTION = Pattern.compile(FORMAT + "=(\\w+)");

  public NotificationDestination {
    headers = headers.stream().sorted(Comparator.comparing(Header::name)).toList();
    Invariant.check(
        (routingKey != null) == (format == NotificationFormat.PAGERDUTY), "routing key", format);
  }

  /// Creates a destination that receives no output.
  public NotificationDestination(
      String url, NotificationFormat format, List<Header> headers, @Nullable String routingKey) {
    this(url, format, headers, routingKey, false);
  }

  /// Creates a plain destination.
  public NotificationDestination(String url) {
    this(url, NotificationFormat.CLOUDEVENTS, List.of(), null);
  }

  /// Returns a copy whose failure notifications quote the log.
  public NotificationDestination withOutput() {
    return new NotificationDestination(url, format, headers, routingKey, true);
  }

  /// Returns whether it receives CloudEvents without additional headers or output.
  public boolean isPlain() {
    return format == NotificationFormat.CLOUDEVENTS && headers.isEmpty() && !includeOutput;
  }

  /// Returns whether any of its values refers to a stored secret.
  public boolean hasSecret() {
    return SecretText.hasSecret(url)
        || (routingKey != null && SecretText.hasSecret(routingKey))
        || headers.stream().anyMatch(header -> SecretText.hasSecret(header.value()));
  }

  /// Returns the single-line form that [#parse] reads.
  public String text() {
    if (isPlain()) {
      return url;
    }
    List<String> options = new ArrayList<>(List.of(FORMAT + "=" + format.text()));
    if (routingKey != null) {
      options.add(ROUTING_KEY + "=" + URLEncoder.encode(routingKey, UTF_8));
    }
    if (includeOutput) {
      options.add(INCLUDE_OUTPUT + "=true");
    }
    for (Header header : headers) {
      String name = URLEncoder.encode(header.name(), UTF_8);
      options.add(HEADER + name + "=" + URLEncoder.encode(header.value(), UTF_8));
    }
    return String.join("&", options) + " " + url;
  }

  /// Reads the result of [#text].
  ///
  /// @throws IllegalArgumentException if the options are malformed
  public static NotificationDestination parse(String text) {
    if (!text.startsWith(FORMAT + "=")) {
      return new NotificationDestination(text);
    }
    String[] parts = text.split(" ", 2);
    require(parts.length == 2);
    NotificationFormat format = NotificationFormat.CLOUDEVENTS;
    String routingKey = null;
    boolean includeOutput = false;
    List<Header> headers = new ArrayList<>();
    for (String option : parts[0].split("&", -1)) {
      int equals = option.indexOf('=');
      require(equals > 0);
      String name = URLDecoder.decode(option.substring(0, equals), UTF_8);
      String value = URLDecoder.decode(option.substring(equals + 1), UTF_8);
      switch (name) {
        case FORMAT -> format = NotificationFormat.valueOf(value.toUpperCase(Locale.ROOT));
        case ROUTING_KEY -> routingKey = value;
        case INCLUDE_OUTPUT -> includeOutput = Boolean.parseBoolean(value);
        default -> {
          require(name.startsWith(HEADER));
          headers.add(new Header(name.substring(HEADER.length()), value));
        }
      }
    }
    return new NotificationDestination(parts[1], format, headers, routingKey, includeOutput);
  }

  /// Reads only the format from the result of [#text], without decoding its headers.
  public static NotificationFormat formatOf(String text) {
    Matcher option = FORMAT_OPTION.matcher(text);
    return option.lookingAt()
        ? NotificationFormat.valueOf(option.group(1).toUpperCase(Locale.ROOT))
        : NotificationFormat.CLOUDEVENTS;
  }

  private static void require(boolean wellFormed) {
    if (!wellFormed) {
      throw new IllegalArgumentException("the options of a notification rule are malformed");
    }
  }
}
