package io.scheduleddb.web.job;

import io.scheduleddb.api.job.RetryOn;
import io.scheduleddb.web.json.InvalidFieldException;
import io.scheduleddb.web.json.JsonInput;
import io.scheduleddb.web.json.Scalars;
import jakarta.json.stream.JsonParser.Event;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Parses `retry.on`, which lists HTTP statuses and error types.
final class RetryOnParser {
  private static final int MAX_CAUSES = 50;
  private static final Pattern SPAN = Pattern.compile("(\\d{3})\\s*(?:-|–|\\.\\.)\\s*(\\d{3})");
  private static final Pattern SUCCESS = Pattern.compile("2(\\d\\d|\\dx|xx)");

  private static final Map<String, String> ALIASES =
      Map.of("connection", "connection_error", "dns", "dns_error", "tls", "tls_error");

  private RetryOnParser() {}

  /// Accepts a list or a single value.
  static RetryOn read(JsonInput in) {
    return new RetryOn(
        in.event() == Event.START_ARRAY
            ? Scalars.list(in, MAX_CAUSES, RetryOnParser::cause)
            : List.of(cause(in)));
  }

  private static String cause(JsonInput in) {
    if (in.event() != Event.VALUE_NUMBER && in.event() != Event.VALUE_STRING) {
      throw Scalars.wrongType("a status such as 404 or \"5xx\", or an error such as \"timeout\"");
    }
    String text = in.event() == Event.VALUE_NUMBER ? in.text() : Scalars.text(in, 64);
    String word = text.strip().toLowerCase(Locale.ROOT).replace('-', '_');
    Matcher span = SPAN.matcher(text.strip());
    String cause =
        span.matches() ? span.group(1) + "-" + span.group(2) : ALIASES.getOrDefault(word, word);
    if (SUCCESS.matcher(cause).matches()) {
      throw new InvalidFieldException("\"" + text + "\" is a success, which is never retried");
    }
    if (!RetryOn.isCause(cause)) {
      throw new InvalidFieldException(
          "must be a status from 300 to 599 (404), a class (\"5xx\") or a range (\"500-504\"), timeout, "
              + "connection_error, dns_error, tls_error, unknown, lease_expired, work_failed or default, not \""
              + text
              + "\"");
    }
    return cause;
  }
}
