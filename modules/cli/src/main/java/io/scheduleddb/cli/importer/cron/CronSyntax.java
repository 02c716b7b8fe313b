package io.scheduleddb.cli.importer.cron;

/// The family of schedulers whose rules apply to an expression.
public enum CronSyntax {
  /// Debian's cron and cronie. A day must match both day fields if one of them starts with `*`, and
  /// otherwise either field. An entry with a fixed time of day runs once on the day of a DST
  /// transition; others follow the wall clock.
  VIXIE,

  /// The Go library robfig/cron v3, which Kubernetes and Dkron use. A day must match both day
  /// fields if one of them is `*` or `?` with no step greater than 1, and otherwise either field.
  /// All entries follow the wall clock.
  ROBFIG,

  /// Quartz. Sunday is 1, nonexistent times are skipped, and a repeated local time runs at its
  /// second occurrence.
  QUARTZ,

  /// Amazon EventBridge. It differs from Quartz in that a repeated local time runs at its first
  /// occurrence.
  EVENTBRIDGE;

  boolean isQuartzLike() {
    return this == QUARTZ || this == EVENTBRIDGE;
  }
}
