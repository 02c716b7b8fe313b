package io.scheduleddb.consensus.replication;

import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.schedule.Exclusions;

/// Estimates the memory that a waiting command uses, in bytes. Counts only fields that can be
/// large.
final class CommandWeight {
  /// Covers object overhead and all short fields.
  private static final int BASE = 512;

  /// The size of one date, range or rule of a calendar.
  private static final int EXCLUSION = 100;

  private CommandWeight() {}

  static int of(Command command) {
    return switch (command) {
      case Command.CreateJob create -> BASE + of(create.spec());
      case Command.CreateJobs create ->
          BASE + create.jobs().stream().mapToInt(CommandWeight::of).sum();
      case Command.ReplaceJob replace -> BASE + of(replace.job());
      case Command.Conditional conditional -> of(conditional.command());
      case Command.CalendarChecked checked -> of(checked.command());
      case Command.Audited audited -> of(audited.command());
      case Command.PutCalendar put -> BASE + EXCLUSION * put.exclusions().size();
      default -> BASE;
    };
  }

  private static int of(JobSpec spec) {
    Target target = spec.target();
    String url = target.url();
    int weight = url == null ? 0 : url.length();
    String payload = target.payload();
    weight += payload == null ? 0 : payload.length();
    String description = spec.description();
    weight += description == null ? 0 : description.length();
    Exclusions own = spec.exclude().own();
    weight += own == null ? 0 : EXCLUSION * own.size();
    for (Target.Header header : target.headers()) {
      weight += header.name().length() + header.value().length();
    }
    for (var label : spec.labels().entrySet()) {
      weight += label.getKey().length() + label.getValue().length();
    }
    return weight;
  }
}
