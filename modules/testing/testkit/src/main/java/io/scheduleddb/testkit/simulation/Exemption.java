package io.scheduleddb.testkit.simulation;

import java.util.Locale;

/// A reason why checkers accept more of one execution than of others. `ExemptionRules` defines
/// which executions get it.
public enum Exemption {
  /// It was due and open when its job was cancelled with a call possibly in flight. It may end
  /// later, as `cancelled` or `unknown`.
  JOB_CANCELLED,

  /// It had started when its job was deleted. Its call no longer counts toward limits.
  JOB_DELETED,

  /// It was due and had no recorded attempt when its recurring job was paused. It may end as
  /// `skipped` until the job is resumed.
  JOB_PAUSED,

  /// It was due and open when its job got another schedule. It may end as `cancelled`, and its
  /// retries may yield to either schedule.
  SCHEDULE_CHANGED,

  /// It was due and open when its job got another queue, key or priority. It is left out of the
  /// checks of limits and queue order.
  PLACEMENT_CHANGED,

  /// It was open ahead of a trigger with the overlap policy `replace`. It may end as `cancelled`.
  REPLACED_BY_TRIGGER,

  /// It has default retries, and a triggered execution waited for it. It keeps its quick attempts,
  /// even if they delay the next scheduled execution.
  AHEAD_OF_TRIGGER,

  /// It was triggered under the overlap policy `skip` or `queue`. It may overlap retries, and
  /// executions that were due earlier but start later.
  TRIGGERED;

  /// Returns the name in reports.
  public String text() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
