package io.scheduleddb.web.json;

import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;

/// A time as a client specified it. A local time becomes an instant once its zone, which may be in
/// another field, is known.
public sealed interface TimeValue {

  /// Returns the instant in `zone`.
  ///
  /// @throws InvalidFieldException if a DST transition skips or repeats the local time
  Instant in(ZoneId zone);

  record Exact(Instant instant) implements TimeValue {
    @Override
    public Instant in(ZoneId zone) {
      return instant;
    }
  }

  record Local(LocalDateTime time) implements TimeValue {
    @Override
    public Instant in(ZoneId zone) {
      List<ZoneOffset> offsets = zone.getRules().getValidOffsets(time);
      if (offsets.isEmpty()) {
        throw new InvalidFieldException(
            time + " doesn't exist in " + zone + " because the clocks move forward");
      }
      if (offsets.size() > 1) {
        throw new InvalidFieldException(
            "%s occurs twice in %s because the clocks move back: add its offset, %s or %s"
                .formatted(time, zone, offsets.getFirst(), offsets.getLast()));
      }
      return time.toInstant(offsets.getFirst());
    }
  }

  /// A date, which converts to the start of that day.
  record Day(LocalDate date) implements TimeValue {
    @Override
    public Instant in(ZoneId zone) {
      return date.atStartOfDay(zone).toInstant();
    }

    /// Returns the last millisecond of the day.
    Instant endIn(ZoneId zone) {
      return date.plusDays(1).atStartOfDay(zone).toInstant().minusMillis(1);
    }
  }
}
