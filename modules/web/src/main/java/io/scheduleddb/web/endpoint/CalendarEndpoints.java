package io.scheduleddb.web.endpoint;

import io.helidon.http.Status;
import io.scheduleddb.api.JsonBuffer;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.schedule.Calendar;
import io.scheduleddb.api.schedule.Exclusions;
import io.scheduleddb.api.schedule.ImportedCalendar;
import io.scheduleddb.api.service.CalendarService;
import io.scheduleddb.api.service.OverviewService;
import io.scheduleddb.web.body.CalendarMediaType;
import io.scheduleddb.web.endpoint.common.ListResponse;
import io.scheduleddb.web.endpoint.common.NamespacePages;
import io.scheduleddb.web.endpoint.common.PastMoves;
import io.scheduleddb.web.endpoint.common.ZoneWarnings;
import io.scheduleddb.web.http.ApiRequest;
import io.scheduleddb.web.http.ApiResponse;
import io.scheduleddb.web.http.Cursor;
import io.scheduleddb.web.http.LocalNames;
import io.scheduleddb.web.http.QueryParameters;
import io.scheduleddb.web.json.FieldErrors;
import io.scheduleddb.web.json.ObjectReader;
import io.scheduleddb.web.json.ObjectReader.FieldReader;
import io.scheduleddb.web.json.Scalars;
import io.scheduleddb.web.resource.ExclusionFields;
import io.scheduleddb.web.resource.ExclusionWriter;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The endpoints under `/calendars`.
public final class CalendarEndpoints {
  private static final int DEFAULT_LIMIT = 20;

  /// Lower than for other lists, because a calendar can have thousands of dates.
  private static final int MAX_LIMIT = 100;

  private static final int LAST_YEAR = 9998;

  private CalendarEndpoints() {}

  public static ApiResponse put(ApiRequest exchange) {
    String name = exchange.name("calendar");
    CalendarService calendars = exchange.parts().services().calendars();
    Instant now = exchange.parts().clock().instant();
    boolean isDryRun = exchange.query().bool("dry_run");
    List<JobId> movedIntoPast = new ArrayList<>();
    CalendarSink sink =
        (exclusions, description) -> {
          // Afterward, these jobs may already have run.
          movedIntoPast.addAll(calendars.jobsMovedIntoPast(name, exclusions, now));
          return isDryRun
              ? new Reply.CalendarStored(
                  calendars.preview(name, exclusions, description, now), false)
              : calendars.put(name, exclusions, description);
        };
    String zone = exchange.query().zone("time_zone");
    Exclusions before = storedExclusions(calendars, name);
    String requestedZone = zone;
    Reply.CalendarStored stored;
    CalendarMediaType type = CalendarMediaType.of(exchange.content().type());
    if (type != null) {
      stored =
          store(calendars.readFile(exchange.content().bytes(), type.charset(), zone, now), sink);
    } else {
      CalendarForm form = CalendarForm.read(json(exchange), exchange.rawId());
      Exclusions requested = form.exclusions(zone);
      requestedZone = requested.zone();
      stored = sink.store(requested, form.description);
    }
    Status status = stored.created() ? Status.CREATED_201 : Status.OK_200;
    JsonBuffer out = new JsonBuffer();
    write(stored.calendar(), now, out);
    return ApiResponse.json(status, out)
        .warning(endingDates(stored.calendar(), before, now))
        .warning(ZoneWarnings.of(requestedZone))
        .warning(
            stored.calendar().exclusions().size() > 0
                ? List.of()
                : List.of(
                    "calendar " + exchange.rawId() + " has no entries, so it excludes nothing"))
        .warning(PastMoves.warnings(movedIntoPast))
        .warning(neverDue(calendars.fullyExcludedJobs(stored.calendar(), now)))
        .with(exchange.location("/calendars/" + exchange.rawId()));
  }

  private static @Nullable Exclusions storedExclusions(CalendarService calendars, String name) {
    try {
      return calendars.calendar(name, Consistency.LOCAL).exclusions();
    } catch (ProblemException e) {
      return null; // The write reports any problem other than a new name.
    }
  }

  /// Warns about a series of dates that runs out, and about new dates that have all passed.
  private static List<String> endingDates(
      Calendar calendar, @Nullable Exclusions before, Instant now) {
    LocalDate last = calendar.datesEndOn(now);
    if (last == null) {
      return List.of();
    }
    // The day's margin covers all time zones.
    boolean hasPassed = last.plusDays(1).isBefore(LocalDate.ofInstant(now, ZoneOffset.UTC));
    boolean isNew = before == null || !last.equals(before.lastDate());
    return calendar.exclusions().seriesEnd() != null || (hasPassed && isNew)
        ? List.of(Calendar.warning(calendar.name(), last, now))
        : List.of();
  }

  private static List<String> neverDue(List<JobId> jobs) {
    if (jobs.isEmpty()) {
      return List.of();
    }
    String others = jobs.size() == 1 ? "" : " and at least " + (jobs.size() - 1) + " more";
    return List.of(
        "job %s%s won't run again, because all remaining times are excluded; a calendar lists the times at which jobs must not run"
            .formatted(jobs.getFirst().name(), others));
  }

  private static String json(ApiRequest exchange) {
    if (exchange.content().isPresent() && !exchange.content().isOf("application/json")) {
      throw new ProblemException(
          Problem.Kind.UNSUPPORTED_MEDIA_TYPE,
          "Content-Type must be application/json, or text/calendar for an iCalendar file");
    }
    return exchange.content().requiredText();
  }

  /// Stores a parsed calendar, or previews it in a dry run.
  @FunctionalInterface
  private interface CalendarSink {
    Reply.CalendarStored store(Exclusions exclusions, @Nullable String description);
  }

  private static Reply.CalendarStored store(ImportedCalendar file, CalendarSink sink) {
    try {
      return sink.store(file.exclusions(), file.name());
    } catch (ProblemException refusal) {
      throw file.withLineNumber(refusal);
    }
  }

  public static ApiResponse get(ApiRequest exchange) {
    JsonBuffer out = new JsonBuffer();
    CalendarService calendars = exchange.parts().services().calendars();
    write(
        calendars.calendar(exchange.name("calendar"), exchange.awaitConsistency()),
        exchange.parts().clock().instant(),
        out);
    return ApiResponse.ok(out);
  }

  /// `GET /calendars/{name}/days`.
  public static ApiResponse days(ApiRequest exchange) {
    QueryParameters query = exchange.query();
    int now = exchange.parts().clock().instant().atZone(ZoneOffset.UTC).getYear();
    int year = query.count("year", now, LAST_YEAR);
    OverviewService overview = exchange.parts().services().overview();
    JsonBuffer out = new JsonBuffer().open('{').name("year").number(year).name("days").open('[');
    overview
        .excludedDays(exchange.name("calendar"), year, exchange.awaitConsistency())
        .forEach(day -> out.text(day.toString()));
    return ApiResponse.ok(out.close(']').close('}'));
  }

  public static ApiResponse delete(ApiRequest exchange) {
    exchange.parts().services().calendars().delete(exchange.name("calendar"));
    return ApiResponse.noContent();
  }

  public static ApiResponse list(ApiRequest exchange) {
    QueryParameters query = exchange.query();
    int limit = query.count("limit", DEFAULT_LIMIT, MAX_LIMIT);
    CalendarService calendars = exchange.parts().services().calendars();
    var consistency = exchange.awaitConsistency();
    Instant now = exchange.parts().clock().instant();
    return new ListResponse<Calendar, String>(
            out -> out.name("calendars"), (calendar, out) -> write(calendar, now, out), Cursor::of)
        .respond(
            exchange,
            NamespacePages.streamed(
                exchange.in(),
                Cursor.text(query),
                limit,
                (after, most) -> calendars.calendars(after, most, consistency),
                Calendar::name));
  }

  private static void write(Calendar calendar, Instant now, JsonBuffer out) {
    LocalNames.write("name", calendar.name(), out.open('{'));
    out.maybeText("description", calendar.description());
    ExclusionWriter.write(calendar.exclusions(), out);
    LocalDate last = calendar.datesEndOn(now);
    out.maybeText("dates_end_on", last == null ? null : last.toString());
    out.name("created_at").instant(calendar.createdAt());
    out.name("updated_at").instant(calendar.updatedAt());
    out.close('}');
  }

  /// The parsed fields of a `PUT /calendars/{name}` body.
  private static final class CalendarForm {
    private static final ObjectReader<CalendarForm> READER =
        new ObjectReader<>(table(), Set.of("namespace", "dates_end_on", "created_at", "updated_at"))
            .ignoringReadOnly();

    private final ExclusionFields fields = new ExclusionFields();
    private @Nullable String name;
    @Nullable String description;

    private static Map<String, FieldReader<CalendarForm>> table() {
      Map<String, FieldReader<CalendarForm>> table = new HashMap<>();
      ExclusionFields.TABLE.forEach(
          (name, reader) -> table.put(name, (in, form) -> reader.read(in, form.fields)));
      table.put(
          "description", Scalars.field(in -> Scalars.text(in, 1024), (f, v) -> f.description = v));
      table.put("name", Scalars.field(in -> Scalars.text(in, 128), (f, v) -> f.name = v));
      return table;
    }

    /// Parses the body for the calendar named `path`.
    static CalendarForm read(String json, String path) {
      CalendarForm form = new CalendarForm();
      FieldErrors errors = new FieldErrors();
      READER.readBody(json, form, errors);
      if (form.name != null && !form.name.equals(path)) {
        errors.add("/name", "must match the name in the path");
      }
      errors.refuse();
      return form;
    }

    /// @param zone the time zone to use if the body has none; null for UTC
    Exclusions exclusions(@Nullable String zone) {
      return fields.in(zone == null ? "UTC" : zone);
    }
  }
}
