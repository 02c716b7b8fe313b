package io.scheduleddb.web.endpoint.common;

import io.scheduleddb.api.ZoneParser;
import io.scheduleddb.api.schedule.Exclusions;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobSchema;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Warns about time zone names that mean something other than they suggest. It reads the request's
/// text, because `EST` is stored like the explicit offset `-05:00`, which gets no warning.
public final class ZoneWarnings {
  private static final Map<String, String> REGIONS =
      Map.of("EST", "America/New_York", "MST", "America/Denver");
  private static final Pattern INVERTED = Pattern.compile("ETC/GMT([+-])([1-9]\\d?)");

  /// Matches the zone within a cron expression or a recurrence rule.
  private static final Pattern EMBEDDED = Pattern.compile("(?i)TZ(?:ID)?=\"?([\\w/+-]+)");

  private ZoneWarnings() {}

  /// Returns the warnings about the zones of a job's schedule and exclusions.
  public static List<String> ofJob(JobDraft draft) {
    List<String> warnings = new ArrayList<>(of(draft.get(JobSchema.TIME_ZONE)));
    Matcher embedded =
        EMBEDDED.matcher(draft.get(JobSchema.CRON_EXPRESSION, draft.get(JobSchema.RRULE, "")));
    if (embedded.find()) {
      warnings.addAll(of(embedded.group(1)));
    }
    Exclusions own = draft.get(JobSchema.EXCLUDE);
    if (own != null) {
      warnings.addAll(of(own.zone()));
    }
    return warnings;
  }

  /// Returns the warnings about a zone as the request names it.
  public static List<String> of(@Nullable String zone) {
    if (zone == null) {
      return List.of();
    }
    String name = zone.strip().toUpperCase(Locale.ROOT);
    String region = REGIONS.get(name);
    if (region != null) {
      return List.of(
          "time zone %s has no daylight saving time; use a region such as %s, or %s if that is intended"
              .formatted(name, region, ZoneParser.parse(name)));
    }
    Matcher inverted = INVERTED.matcher(name);
    return inverted.matches()
        ? List.of(
            "time zone %1$s means UTC%2$s, because Etc names invert the sign; use a region, or UTC%2$s if that is intended"
                .formatted(zone, (inverted.group(1).equals("+") ? "-" : "+") + inverted.group(2)))
        : List.of();
  }
}
