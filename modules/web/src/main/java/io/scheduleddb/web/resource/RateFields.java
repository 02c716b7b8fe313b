package io.scheduleddb.web.resource;

import static io.scheduleddb.web.json.Scalars.field;

import io.scheduleddb.api.JsonBuffer;
import io.scheduleddb.api.job.Queue.Rate;
import io.scheduleddb.web.json.InvalidFieldException;
import io.scheduleddb.web.json.JsonInput;
import io.scheduleddb.web.json.ObjectReader;
import io.scheduleddb.web.json.ObjectReader.FieldReader;
import io.scheduleddb.web.json.Scalars;
import jakarta.json.stream.JsonParser.Event;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The parsed members of a rate limit.
public final class RateFields {
  private static final int MAX_STARTS = 1_000_000;
  private static final Duration MAX_PERIOD = Duration.ofDays(7);

  private static final FieldReader<RateFields> STARTS =
      field(RateFields::count, (f, v) -> f.starts = v);
  private static final FieldReader<RateFields> PER =
      field(in -> Scalars.duration(in, Duration.ofSeconds(1), MAX_PERIOD), (f, v) -> f.per = v);
  private static final FieldReader<RateFields> BURST =
      field(RateFields::count, (f, v) -> f.burst = v);

  private int starts;
  private @Nullable Duration per;
  private int burst;

  static Rate read(JsonInput in) {
    return read(in, Map.of("starts", STARTS, "per", PER));
  }

  static Rate readWithBurst(JsonInput in) {
    return read(in, Map.of("starts", STARTS, "per", PER, "burst", BURST));
  }

  private static Rate read(JsonInput in, Map<String, FieldReader<RateFields>> table) {
    Scalars.expect(in, Event.START_OBJECT, "an object");
    RateFields fields = new RateFields();
    new ObjectReader<>(table, Set.of()).readInside(in, fields);
    if (fields.starts == 0 || fields.per == null) {
      throw new InvalidFieldException("must have starts and per");
    }
    return new Rate(fields.starts, fields.per, fields.burst);
  }

  /// Writes the rate, or nothing if it is null.
  public static void write(String name, @Nullable Rate rate, JsonBuffer out) {
    if (rate != null) {
      out.name(name).open('{').name("starts").number(rate.starts());
      out.name("per").text(rate.period().toString());
      if (rate.burst() > 0) {
        out.name("burst").number(rate.burst());
      }
      out.close('}');
    }
  }

  private static int count(JsonInput in) {
    return (int) Scalars.integer(in, 1, MAX_STARTS);
  }
}
