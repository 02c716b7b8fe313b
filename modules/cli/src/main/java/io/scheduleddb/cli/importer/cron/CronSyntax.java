package io.scheduleddb.cli.importer.cron;

/// The family of schedulers whose rules apply to an expression.
public enum CronSyntax {
  /// Debian's cron and cronie. Either day field can match unless one starts with `*`. An entry with
  /// a fixed time of day runs once on the day of a DST transition; others follow the wall clock.
  VIXIE,

  /// The Go library robfig/cron v3, which Kubernetes and Dkron use. Either day field can match
  /// unless one is `*` or `?` without a step above 1. All entries follow the wall clock.
  ROBFIG,

  /// Quartz. Sunday is 1, nonexistent times are skipped, and repeated times run the second time.
  QUARTZ,

  /// Amazon EventBridge. It differs from Quartz in that repeated times run the first time.
  EVENTBRIDGE;

  boolean isQuartzLike() {
    return this == QUARTZ || this == EVENTBRIDGE;
  }
}
