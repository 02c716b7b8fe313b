package io.scheduleddb.web.resource;

import static io.scheduleddb.web.json.Scalars.field;

import io.scheduleddb.api.schedule.Exclusions;
import io.scheduleddb.api.schedule.Exclusions.Hours;
import io.scheduleddb.api.schedule.Exclusions.Period;
import io.scheduleddb.api.schedule.Exclusions.Rule;
import io.scheduleddb.web.json.InvalidFieldException;
import io.scheduleddb.web.json.JsonInput;
import io.scheduleddb.web.json.LocalText;
import io.scheduleddb.web.json.ObjectReader;
import io.scheduleddb.web.json.ObjectReader.FieldReader;
import io.scheduleddb.web.json.Scalars;
import io.scheduleddb.web.json.TimeParser;
import jakarta.json.stream.JsonParser.Event;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.MonthDay;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The parsed exclusion fields of a calendar or a job.
public final class ExclusionFields {
  /// The maximum number of entries in a whole calendar.
  private static final int MAX_ENTRIES = 10_000;

  /// The longest duration of a rule. Use `periods` for anything longer.
  static final Duration MAX_RULE_DURATION = Duration.ofDays(366);

  /// The default start of a rule: 2001-01-01, a Monday.
  private static final LocalDateTime DEFAULT_START = LocalDate.of(2001, 1, 1).atStartOfDay();

  static final Map<String, DayOfWeek> WEEKDAYS = new LinkedHashMap<>();

  static {
    Arrays.stream(DayOfWeek.values())
        .forEach(day -> WEEKDAYS.put(day.name().toLowerCase(Locale.ROOT), day));
  }

  public static final Map<String, FieldReader<ExclusionFields>> TABLE =
      Map.of(
          "time_zone",
          field(in -> Scalars.word(in, 64), (f, v) -> f.zone = v),
          "dates",
          field(in -> Scalars.list(in, MAX_ENTRIES, LocalText::date), (f, v) -> f.dates = v),
          "yearly",
          field(in -> Scalars.list(in, MAX_ENTRIES, LocalText::monthDay), (f, v) -> f.yearly = v),
          "weekdays",
          field(
              in -> Scalars.list(in, 7, day -> Scalars.choice(day, WEEKDAYS)),
              (f, v) -> f.weekdays = v),
          "hours",
          field(in -> Scalars.list(in, MAX_ENTRIES, ExclusionFields::hours), (f, v) -> f.hours = v),
          "periods",
          field(
              in -> Scalars.list(in, MAX_ENTRIES, ExclusionFields::period),
              (f, v) -> f.periods = v),
          "rules",
          field(in -> Scalars.list(in, MAX_ENTRIES, RuleFields::read), (f, v) -> f.rules = v));

  private static final ObjectReader<ExclusionFields> READER = new ObjectReader<>(TABLE, Set.of());

  private @Nullable String zone;
  private List<LocalDate> dates = List.of();
  private List<MonthDay> yearly = List.of();
  private List<DayOfWeek> weekdays = List.of();
  private List<Hours> hours = List.of();
  private List<Period> periods = List.of();
  private List<Rule> rules = List.of();

  /// Parses the object. Throws one [InvalidFieldException] with the errors of all its fields.
  public static ExclusionFields read(JsonInput in) {
    Scalars.expect(in, Event.START_OBJECT, "an object");
    ExclusionFields fields = new ExclusionFields();
    READER.readInside(in, fields);
    return fields;
  }

  /// Returns the exclusions.
  ///
  /// @param zone the time zone to use if the fields specify none
  public Exclusions in(String zone) {
    return new Exclusions(
        this.zone == null ? zone : this.zone,
        new TreeSet<>(dates),
        new TreeSet<>(yearly),
        new TreeSet<>(weekdays),
        hours,
        periods,
        rules);
  }

  private static Hours hours(JsonInput in) {
    Ends ends = Ends.read(in);
    return new Hours(ends.from(LocalText::time), ends.to(LocalText::time));
  }

  private static Period period(JsonInput in) {
    Ends ends = Ends.read(in);
    if (LocalText.isLocal(ends.from) && LocalText.isLocal(ends.to)) {
      return new Period.Local(ends.from(LocalText::begin), ends.to(LocalText::end));
    }
    return new Period.Exact(ends.from(TimeParser::instant), ends.to(TimeParser::instant));
  }

  /// An object with `from` and `to`.
  private static final class Ends {
    private static final ObjectReader<Ends> READER =
        new ObjectReader<>(
            Map.of(
                "from", field(in -> LocalText.plain(Scalars.word(in, 64)), (f, v) -> f.from = v),
                "to", field(in -> LocalText.plain(Scalars.word(in, 64)), (f, v) -> f.to = v)),
            Set.of());

    private String from = "";
    private String to = "";

    static Ends read(JsonInput in) {
      Scalars.expect(in, Event.START_OBJECT, "an object with from and to");
      Ends ends = new Ends();
      READER.readInside(in, ends);
      if (ends.from.isEmpty() || ends.to.isEmpty()) {
        throw new InvalidFieldException("must have from and to");
      }
      return ends;
    }

    <T> T from(Function<String, T> read) {
      return at("from", from, read);
    }

    <T> T to(Function<String, T> read) {
      return at("to", to, read);
    }

    private static <T> T at(String name, String text, Function<String, T> read) {
      try {
        return read.apply(text);
      } catch (InvalidFieldException bad) {
        throw new InvalidFieldException("/" + name, String.valueOf(bad.getMessage()));
      }
    }
  }

  /// One element of `rules`.
  private static final class RuleFields {
    private static final ObjectReader<RuleFields> READER =
        new ObjectReader<>(
            Map.of(
                "rrule", field(in -> Scalars.word(in, 1024), (f, v) -> f.rrule = v),
                "start", field(LocalText::begin, (f, v) -> f.start = v),
                "duration",
                    field(
                        in -> Scalars.duration(in, Duration.ofSeconds(1), MAX_RULE_DURATION),
                        (f, v) -> f.duration = v),
                "time_zone", field(in -> Scalars.word(in, 64), (f, v) -> f.zone = v),
                "except",
                    field(in -> Scalars.list(in, 1_000, LocalText::begin), (f, v) -> f.except = v)),
            Set.of());

    private @Nullable String rrule;
    private LocalDateTime start = DEFAULT_START;
    private Duration duration = Duration.ofDays(1);
    private @Nullable String zone;
    private List<LocalDateTime> except = List.of();

    static Rule read(JsonInput in) {
      Scalars.expect(in, Event.START_OBJECT, "an object with an rrule");
      RuleFields fields = new RuleFields();
      READER.readInside(in, fields);
      if (fields.rrule == null) {
        throw new InvalidFieldException("/rrule", "is required");
      }
      return new Rule(
          fields.rrule,
          fields.start.truncatedTo(ChronoUnit.SECONDS),
          fields.duration,
          fields.zone,
          null,
          new TreeSet<>(fields.except));
    }
  }
}
