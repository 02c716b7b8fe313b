package io.scheduleddb.cli.importer.source;

import io.scheduleddb.cli.importer.entry.ImportResult;
import io.scheduleddb.cli.terminal.CliException;

/// Imports Quartz triggers from the rows of its tables or from an XML job file. Quartz runs Java
/// classes, so the application must expose a URL for each job instead. Quartz never retries and has
/// no time limit.
public final class QuartzImporter {
  private QuartzImporter() {}

  /// @param url the URL to call, with `{job}` and `{group}` for the job's name and group
  /// @throws CliException if the text contains no Quartz trigger
  public static void read(String text, String url, ImportResult result) {
    QuartzJobs jobs = new QuartzJobs(url, result);
    if (text.stripLeading().startsWith("<")) {
      new QuartzXml(jobs, result).read(text);
    } else {
      new QuartzRows(jobs, result).read(text);
    }
  }
}
