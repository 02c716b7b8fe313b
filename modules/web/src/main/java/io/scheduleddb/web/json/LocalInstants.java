package io.scheduleddb.web.json;

import io.scheduleddb.api.ZoneParser;
import java.time.Instant;
import java.time.ZoneId;
import org.jspecify.annotations.Nullable;

/// Converts a request's local times to instants, once its `time_zone` is known.
///
/// @param name the time zone; if null, local times are rejected
/// @param errors receives the conversion errors
public record LocalInstants(@Nullable String name, FieldErrors errors) {

  /// Returns the instant of `field`, or null if the field is absent or can't be converted.
  public @Nullable Instant at(String field, @Nullable TimeValue value) {
    if (value instanceof TimeValue.Exact(Instant instant)) {
      return instant;
    }
    ZoneId zone = value == null ? null : zone(field);
    try {
      return zone == null || value == null ? null : TimeParser.roundUpToMillis(value.in(zone));
    } catch (InvalidFieldException bad) {
      errors.add(field, bad);
      return null;
    }
  }

  /// Like [#at], for an end time: a date without a time means the end of that day.
  public @Nullable Instant end(String field, @Nullable TimeValue value) {
    ZoneId zone = value instanceof TimeValue.Day ? zone(field) : null;
    return value instanceof TimeValue.Day day && zone != null
        ? day.endIn(zone)
        : value instanceof TimeValue.Day ? null : at(field, value);
  }

  private @Nullable ZoneId zone(String field) {
    if (name == null) {
      errors.add(
          FieldErrors.pointer("", field),
          "is a local time: add Z or an offset such as +01:00, or set time_zone");
      return null;
    }
    ZoneId zone = ZoneParser.parse(name);
    if (zone == null) {
      errors.add("/time_zone", ZoneParser.rejectionReason(name));
    }
    return zone;
  }
}
