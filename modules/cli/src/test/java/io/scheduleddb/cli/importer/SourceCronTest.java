package io.scheduleddb.cli.importer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.job.RetryPolicy;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.schedule.Bounds;
import io.scheduleddb.api.schedule.DstRules;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.cli.importer.cron.CronSyntax;
import io.scheduleddb.cli.importer.cron.CronTranslation;
import io.scheduleddb.cli.importer.cron.SourceCron;
import io.scheduleddb.schedule.ScheduleCalculator;
import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.TimeZone;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.quartz.CronExpression;

/// Compares the importers' cron rules with the original schedulers, and their translations with the
/// server's implementation.
@Tag("extended")
class SourceCronTest {
  private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");
  private static final ZoneId UTC = ZoneId.of("UTC");

  private final Random random = new Random(20_261_226);

  /// These are the results of Debian's cron 3.0pl1 and of robfig/cron v3.
  @ParameterizedTest
  @CsvSource({
    "VIXIE, 0 6 */2 * MON, 2026-12-24T00:00:00Z, 2026-12-28T00:00:00Z, 0",
    "ROBFIG, 0 6 */2 * MON, 2026-12-24T00:00:00Z, 2026-12-29T00:00:00Z, 3",
    "VIXIE, 0 6 1-31/2 * MON, 2026-12-24T00:00:00Z, 2026-12-29T00:00:00Z, 3",
    "VIXIE, */90 * * * *, 2026-12-24T00:30:00Z, 2026-12-24T03:30:00Z, 3",
    // Clocks skip from 02:00 to 03:00.
    "VIXIE, 30 2 * * *, 2027-03-28T00:50:00Z, 2027-03-28T02:00:00Z, 1",
    "VIXIE, */30 2 * * *, 2027-03-28T00:50:00Z, 2027-03-28T02:00:00Z, 0",
    "ROBFIG, 30 2 * * *, 2027-03-28T00:50:00Z, 2027-03-28T02:00:00Z, 0",
    // The hour from 02:00 occurs twice.
    "VIXIE, 30 2 * * *, 2027-10-30T23:50:00Z, 2027-10-31T02:00:00Z, 1",
    "VIXIE, */30 2 * * *, 2027-10-30T23:50:00Z, 2027-10-31T02:00:00Z, 4",
    "ROBFIG, 30 2 * * *, 2027-10-30T23:50:00Z, 2027-10-31T02:00:00Z, 2"
  })
  void runsAsOftenAsTheOriginal(
      CronSyntax syntax, String expression, Instant from, Instant to, int runs) {
    List<Instant> times = SourceCron.ofMinutes(expression, syntax).next(from, BERLIN, 10);
    assertEquals(runs, times.stream().filter(to::isAfter).count(), times::toString);
  }

  @Test
  @SuppressWarnings("JavaUtilDate") // Quartz's API uses Date.
  void agreesWithQuartz() throws ParseException {
    for (int i = 0; i < 300; i++) {
      String text = expression(CronSyntax.QUARTZ);
      if (text.contains("W ")) {
        // When Quartz moves to the nearest weekday, it keeps the time at which the search started.
        text = text.replaceFirst("\\S+ \\S+ \\S+", "59 59 23");
      }
      CronExpression quartz = new CronExpression(text);
      quartz.setTimeZone(TimeZone.getTimeZone(UTC));
      Instant after = Instant.ofEpochSecond(1_800_000_000L + random.nextInt(100_000_000));
      List<Instant> expected = new ArrayList<>();
      for (Date time = Date.from(after); expected.size() < 3; expected.add(time.toInstant())) {
        time = quartz.getNextValidTimeAfter(time);
      }
      assertEquals(
          expected,
          SourceCron.ofSeconds(text, CronSyntax.QUARTZ).next(after, UTC, 3),
          text + " " + after);
    }
  }

  @ParameterizedTest
  @EnumSource
  void theTranslationIsDueWhenTheSourceRuns(CronSyntax syntax) {
    List<Instant> transitions =
        List.of(Instant.parse("2027-03-28T00:00:00Z"), Instant.parse("2027-10-30T23:00:00Z"));
    for (int i = 0; i < 300; i++) {
      String text = expression(syntax);
      boolean seconds =
          syntax == CronSyntax.QUARTZ
              || (syntax == CronSyntax.ROBFIG && text.split(" ", -1).length == 6);
      SourceCron source =
          seconds ? SourceCron.ofSeconds(text, syntax) : SourceCron.ofMinutes(text, syntax);
      // No job runs only at the second execution of a repeated time, as Quartz does.
      ZoneId zone = syntax == CronSyntax.QUARTZ ? UTC : BERLIN;
      Instant after = transitions.get(i % 2).plusSeconds(random.nextInt(7_200));
      Map<String, String> fields = CronTranslation.fields(source, zone);
      List<Instant> theirs = source.next(after, zone, 8);
      List<Instant> ours = serverTimes(fields, after);
      if (syntax != CronSyntax.VIXIE && !fields.containsKey("dst_overlap")) {
        theirs = theirs.stream().filter(time -> !isRepeated(time, zone)).toList();
        ours = ours.stream().filter(time -> !isRepeated(time, zone)).toList();
        int common = Math.min(theirs.size(), ours.size());
        theirs = theirs.subList(0, common);
        ours = ours.subList(0, common);
      }
      assertEquals(theirs, ours, text + " " + fields + " " + after);
    }
  }

  private static boolean isRepeated(Instant time, ZoneId zone) {
    return !time.atZone(zone).withEarlierOffsetAtOverlap().toInstant().equals(time);
  }

  @ParameterizedTest
  @CsvSource({
    "VIXIE, 30 2 * * *, 1",
    "VIXIE, 30 * * * *, 2",
    "ROBFIG, 30 2 * * *, 1",
    "ROBFIG, 30 * * * *, 2",
    "ROBFIG, 30 */2 * * *, 2",
    "EVENTBRIDGE, 30 2 * * ? *, 1",
    "EVENTBRIDGE, 30 0/1 * * ? *, 2",
  })
  void aFixedHourRunsOnceAndAPeriodicOneTwice(CronSyntax syntax, String text, long runs) {
    Instant first = Instant.parse("2027-10-31T00:30:00Z");
    Map<String, String> fields = CronTranslation.fields(SourceCron.ofMinutes(text, syntax), BERLIN);
    assertEquals(
        runs,
        serverTimes(fields, first.minusSeconds(1)).stream()
            .filter(List.of(first, first.plusSeconds(3_600))::contains)
            .count());
  }

  private static List<Instant> serverTimes(Map<String, String> fields, Instant after) {
    DstRules dst =
        new DstRules(
            fields.containsKey("dst_gap") ? DstRules.Gap.SKIP : DstRules.UNSPECIFIED.gap(),
            fields.containsKey("dst_overlap")
                ? DstRules.Overlap.TWICE
                : DstRules.UNSPECIFIED.overlap());
    Schedule.Dialect dialect =
        Schedule.Dialect.valueOf(
            fields.getOrDefault("cron_dialect", "unix").toUpperCase(Locale.ROOT));
    Schedule.Cron cron =
        new Schedule.Cron(fields.get("cron_expression"), fields.get("time_zone"), dialect, dst);
    JobSpec job =
        new JobSpec(
            new JobId("any"),
            ScheduleCalculator.read(cron),
            Bounds.NONE,
            new Policies(
                Policies.Misfire.FIRE_ALL, Policies.Overlap.SKIP, Policies.Guarantee.AT_LEAST_ONCE),
            new Target.Http(
                "http://a/", "POST", List.of(), null, Target.Body.ENVELOPE, Duration.ofSeconds(1)),
            RetryPolicy.FORMER_SHORT,
            new TreeMap<>(),
            null);
    return ScheduleCalculator.next(job, after, 8);
  }

  private String expression(CronSyntax syntax) {
    boolean wraps = syntax != CronSyntax.ROBFIG;
    String time = field(0, 59, wraps) + " " + field(0, 23, wraps) + " ";
    String month = " " + (random.nextInt(4) > 0 ? "*" : field(1, 12, wraps)) + " ";
    if (syntax == CronSyntax.VIXIE || (syntax == CronSyntax.ROBFIG && random.nextBoolean())) {
      return time + field(1, 28, false) + month + field(0, wraps ? 7 : 6, false);
    }
    boolean byWeekDay = random.nextBoolean();
    String monthDay = field(1, 28, false);
    String weekDay = wraps ? field(1, 7, true) : field(0, 6, false);
    if (wraps && random.nextInt(3) == 0) {
      monthDay = pick("L", "L-3", "LW", "15W");
      weekDay = pick("6L", "2#1", "WED#4", "L", "MON-FRI", "FRI-MON");
    }
    String rest = time + (byWeekDay ? "?" : monthDay) + month + (byWeekDay ? weekDay : "?");
    return syntax == CronSyntax.EVENTBRIDGE ? rest + " *" : field(0, 59, wraps) + " " + rest;
  }

  private String field(int min, int max, boolean wraps) {
    int from = random.nextInt(min, max + 1);
    int to = random.nextInt(wraps ? min : from, max + 1);
    int step = random.nextInt(1, max + 1);
    return pick(
        "*",
        "*",
        "*/" + step,
        from + "/" + step,
        from + "-" + to,
        from + "-" + to + "/" + step + "," + min,
        "" + from);
  }

  private String pick(String... choices) {
    return choices[random.nextInt(choices.length)];
  }
}
