package io.scheduleddb.cli.importer.source;

import io.scheduleddb.cli.importer.entry.CallUrl;
import io.scheduleddb.cli.importer.entry.ImportResult;
import io.scheduleddb.cli.importer.entry.ImportedIds;
import io.scheduleddb.cli.importer.entry.ImportedJob;
import io.scheduleddb.cli.importer.entry.SourceTimes;
import io.scheduleddb.cli.terminal.CliException;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/// The Quartz jobs that the triggers of an import refer to, and the URLs that replace them.
final class QuartzJobs {
  private final String url;
  private final ImportResult result;
  private final Map<String, Set<String>> groupsByName = new HashMap<>();
  private final Map<QuartzKey, Integer> triggerCounts = new HashMap<>();

  QuartzJobs(String url, ImportResult result) {
    this.url = url;
    this.result = result;
  }

  /// Records that a trigger refers to a job. Call it for all triggers before converting any.
  void register(QuartzKey target) {
    groupsByName.computeIfAbsent(target.name(), _ -> new HashSet<>()).add(target.group());
    triggerCounts.merge(target, 1, Integer::sum);
  }

  int triggerCount(QuartzKey target) {
    return triggerCounts.getOrDefault(target, 0);
  }

  /// Sets the ID of a trigger's job and the URL that it calls.
  void convert(QuartzKey trigger, QuartzKey target, ImportedJob job) {
    String id = trigger.qualifiedName();
    job.name(id, ImportedIds.withHash(id, id));
    String name = target.name();
    if (groupsByName.getOrDefault(name, Set.of()).size() > 1 && !url.contains("{group}")) {
      name = target.qualifiedName();
      job.note("several groups have a job named " + target.name() + ", so {job} is " + name);
    }
    String called =
        url.replace("{job}", CallUrl.encode(name))
            .replace("{group}", CallUrl.encode(target.group()));
    job.set("webhook_url", CallUrl.parse(called).toString());
  }

  /// Reports that a Quartz job requests recovery, which the imported job doesn't provide.
  static void noteRecovery(ImportedJob job) {
    job.note(
        "recovery is not imported: Quartz reran the job if the application crashed during it; to"
            + " repeat a failed call, raise retry.max_attempts");
  }

  /// Returns a trigger's time zone, which may be one of Java's three-letter IDs.
  ZoneId zone(String name) {
    if (name.isEmpty()) {
      return result.defaultZone(result.options().localZone(), "the application");
    }
    if (name.contains(" ")) {
      throw CliException.badData(
          "\""
              + name
              + "\" is a Windows time zone, as Quartz.NET uses; replace it with its IANA name");
    }
    return SourceTimes.zone(ZoneId.SHORT_IDS.getOrDefault(name, name));
  }
}
