package io.scheduleddb.cli.importer.cron;

import io.scheduleddb.cli.terminal.CliException;
import java.time.ZoneId;
import java.util.LinkedHashMap;
import java.util.Map;

/// Translates another scheduler's cron expression to the job fields that have the same meaning.
/// Only the hour that repeats when the clocks move back can differ.
public final class CronTranslation {
  private CronTranslation() {}

  /// Returns the schedule fields of a job.
  ///
  /// @throws CliException if no schedule is equivalent
  public static Map<String, String> fields(SourceCron cron, ZoneId zone) {
    Map<String, String> fields = new LinkedHashMap<>();
    boolean unix = !cron.syntax.isQuartzLike() && cron.seconds.enumerated().equals("0");
    if (unix) {
      fields.put("cron_expression", unix(cron));
    } else if (cron.syntax.isQuartzLike()) {
      fields.put("cron_expression", quartz(cron));
      fields.put("cron_dialect", "quartz");
    } else {
      fields.put("cron_expression", spring(cron));
      fields.put("cron_dialect", "spring");
    }
    fields.put("time_zone", zone.getId());
    if (!zone.getRules().getTransitionRules().isEmpty()) {
      if (cron.followsWallClock() || cron.syntax.isQuartzLike()) {
        fields.put("dst_gap", "skip");
      }
      // A job at a fixed time runs once, even if its source would repeat it.
      if (cron.followsWallClock() && cron.hasWildcardTime()) {
        fields.put("dst_overlap", "twice");
      }
    }
    return fields;
  }

  private static String unix(SourceCron cron) {
    return String.join(
        " ",
        cron.minutes.translated(),
        cron.hours.translated(),
        unixDay(cron, cron.monthDays),
        cron.months.translated(),
        unixDay(cron, cron.weekDays));
  }

  /// In the `unix` dialect, a day must match both day fields if one of them starts with `*`.
  private static String unixDay(SourceCron cron, SourceCronField field) {
    if (cron.syntax == CronSyntax.ROBFIG && field.isWildcard()) {
      return "*";
    }
    boolean misleading = cron.isEitherDay() && field.translated().startsWith("*");
    return misleading ? field.enumerated() : field.translated();
  }

  private static String spring(SourceCron cron) {
    if (cron.isEitherDay()) {
      throw CliException.badData(
          "no schedule has seconds and also matches either day field; split it into two entries");
    }
    return String.join(
        " ",
        cron.seconds.translated(),
        cron.minutes.translated(),
        cron.hours.translated(),
        cron.monthDays.isWildcard() ? "*" : cron.monthDays.translated(),
        cron.months.translated(),
        // In this dialect, steps over the days of the week start on Monday.
        cron.weekDays.isWildcard() ? "*" : cron.weekDays.enumerated());
  }

  private static String quartz(SourceCron cron) {
    boolean byWeekDay = !cron.weekDays.isWildcard();
    String expression =
        String.join(
            " ",
            cron.seconds.translated(),
            cron.minutes.translated(),
            cron.hours.translated(),
            byWeekDay ? "?" : cron.monthDays.translated(),
            cron.months.translated(),
            byWeekDay ? cron.weekDays.translated() : "?");
    // The server accepts years up to 2099, whereas EventBridge accepts years up to 2199.
    String years = cron.years.translated().replaceAll("-21\\d\\d", "-2099");
    return cron.hasYear ? expression + " " + years : expression;
  }
}
