package io.scheduleddb.scheduler;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.api.schedule.Bounds;
import io.scheduleddb.api.schedule.Exclusions;
import io.scheduleddb.api.schedule.JobExclusions;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import io.scheduleddb.testkit.cluster.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs the exclusion examples in `policy-cases.md`.
class ExclusionsTableTest {
  private static final Path DOCUMENT = Path.of("src/test/resources/policy-cases.md");

  @TempDir Path directory;

  private static List<String[]> rows() throws IOException {
    return Files.readString(DOCUMENT)
        .split("\n## Calendars and exclusions\n", -1)[1]
        .split("\n## ", 2)[0]
        .lines()
        .filter(line -> line.startsWith("| ") && !line.startsWith("| Rule"))
        .map(line -> line.replace("`", "").split("\\s*\\|\\s*", -1))
        .toList();
  }

  @Test
  void jobsAreDueAsTheTableSays() throws IOException {
    List<String[]> rows = rows();
    assertEquals(12, rows.size());
    try (Simulation simulation = new Simulation(directory, 1)) {
      for (String[] row : rows) {
        assertDue(simulation, row);
      }
    }
  }

  private static void assertDue(Simulation simulation, String[] row) {
    JobExclusions exclude = new JobExclusions(List.of(), read(Json.object(row[2]), row[5]));
    JobValues when =
        new JobValues().set(JobSchema.CRON_EXPRESSION, row[3]).set(JobSchema.TIME_ZONE, row[5]);
    Instant after = OffsetDateTime.parse(row[4]).toInstant();
    List<Instant> due =
        Arrays.stream(row[6].replace(" …", "").split(" "))
            .map(text -> OffsetDateTime.parse(text).toInstant())
            .toList();
    boolean all = !row[6].endsWith("…");
    Bounds bounds =
        new Bounds(after.plusMillis(1), all ? due.getLast().plusSeconds(86_400) : null, 0);
    JobDraft draft = JobSamples.draft("job", JobSamples.without(exclude, when), bounds);
    int count = all ? due.size() + 1 : due.size();
    assertEquals(due, simulation.ask(jobs -> jobs.preview(draft, count)).outlook().next(), row[1]);
  }

  private static Exclusions read(Map<String, @Nullable Object> json, String zone) {
    return new Exclusions(
        zone,
        texts(json, "dates", LocalDate::parse),
        texts(json, "yearly", day -> MonthDay.parse("--" + day)),
        texts(json, "weekdays", day -> DayOfWeek.valueOf(day.toUpperCase(Locale.ROOT))),
        Json.objects(json, "hours").stream()
            .map(each -> new Exclusions.Hours(time(each, "from"), time(each, "to")))
            .toList(),
        Json.objects(json, "periods").stream().map(ExclusionsTableTest::period).toList(),
        Json.objects(json, "rules").stream().map(ExclusionsTableTest::rule).toList());
  }

  private static <T extends Comparable<? super T>> SortedSet<T> texts(
      Map<String, @Nullable Object> json, String name, Function<String, T> read) {
    List<?> list = (List<?>) json.getOrDefault(name, List.of());
    return Objects.requireNonNull(list).stream()
        .map(each -> read.apply((String) each))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static String text(Map<String, @Nullable Object> json, String name, String otherwise) {
    return Objects.requireNonNullElse(Json.text(json, name), otherwise);
  }

  private static LocalTime time(Map<String, @Nullable Object> json, String name) {
    return LocalTime.parse(text(json, name, ""));
  }

  private static Exclusions.Period period(Map<String, @Nullable Object> json) {
    String from = text(json, "from", "");
    String to = text(json, "to", "");
    if (from.endsWith("Z")) {
      return new Exclusions.Period.Exact(Instant.parse(from), Instant.parse(to));
    }
    LocalDateTime end = local(to);
    return new Exclusions.Period.Local(local(from), to.contains("T") ? end : end.plusDays(1));
  }

  private static LocalDateTime local(String text) {
    return text.contains("T") ? LocalDateTime.parse(text) : LocalDate.parse(text).atStartOfDay();
  }

  private static Exclusions.Rule rule(Map<String, @Nullable Object> json) {
    return new Exclusions.Rule(
        text(json, "rrule", ""),
        local(text(json, "start", "2001-01-01")),
        Duration.parse(text(json, "duration", "P1D")),
        null,
        null,
        texts(json, "except", ExclusionsTableTest::local));
  }
}
