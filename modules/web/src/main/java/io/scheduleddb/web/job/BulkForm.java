package io.scheduleddb.web.job;

import static io.scheduleddb.web.json.Scalars.field;

import io.scheduleddb.api.DurationParser;
import io.scheduleddb.api.job.Policies.Misfire;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.web.json.FieldErrors;
import io.scheduleddb.web.json.InvalidFieldException;
import io.scheduleddb.web.json.JsonInput;
import io.scheduleddb.web.json.ObjectReader;
import io.scheduleddb.web.json.ObjectReader.FieldReader;
import io.scheduleddb.web.json.Scalars;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The body of `POST /jobs/bulk`.
///
/// @param by how far `move` shifts each job, negative to move it earlier; null for other actions
/// @param handler the handler that `reassign` sets; null to keep each job's
/// @param queue the local name of the queue that `reassign` sets; null to keep each job's
/// @param ids the jobs to change; null if the query selects them with a filter
/// @param misfire the policy of `pause` or `resume`, or null
public record BulkForm(
    Action action,
    @Nullable String reason,
    @Nullable Duration by,
    @Nullable String handler,
    @Nullable String queue,
    @Nullable List<String> ids,
    boolean holdsRetries,
    @Nullable Misfire misfire) {
  private static final int MAX_IDS = 1_000;
  private static final Duration MAX_OFFSET = Duration.ofDays(3650);

  /// The action to apply to each job.
  public enum Action {
    PAUSE,
    RESUME,
    TRIGGER,
    RETRY,
    CANCEL,
    DELETE,
    MOVE,
    REASSIGN
  }

  private static final Map<String, Action> ACTIONS = new LinkedHashMap<>();

  static {
    for (Action action : Action.values()) {
      ACTIONS.put(action.name().toLowerCase(Locale.ROOT), action);
    }
  }

  private static final Map<String, FieldReader<Draft>> TABLE =
      Map.of(
          "action",
          field(in -> Scalars.choice(in, ACTIONS), (form, v) -> form.action = v),
          "reason",
          field(in -> Scalars.text(in, ControlForm.MAX_REASON), (form, v) -> form.reason = v),
          "by",
          field(BulkForm::by, (form, v) -> form.by = v),
          "handler",
          field(Scalars::jobName, (form, v) -> form.handler = v),
          "queue",
          field(Scalars::name, (form, v) -> form.queue = v),
          "hold_retries",
          field(Scalars::bool, (form, v) -> form.holdsRetries = v),
          "misfire_policy",
          field(
              in -> JobValueReader.read(JobSchema.MISFIRE_POLICY.type(), in),
              (form, v) -> form.misfire = v),
          "ids",
          field(in -> Scalars.list(in, MAX_IDS, Scalars::jobName), (form, v) -> form.ids = v));

  private static final class Draft {
    private @Nullable Action action;
    private @Nullable String reason;
    private @Nullable Duration by;
    private @Nullable String handler;
    private @Nullable String queue;
    private @Nullable Boolean holdsRetries;
    private @Nullable Misfire misfire;
    private @Nullable List<String> ids;
  }

  /// Returns whether the action stores a changed copy of each job.
  public boolean patchesJobs() {
    return action == Action.MOVE || action == Action.REASSIGN;
  }

  /// Parses a duration that may be negative.
  private static Duration by(JsonInput in) {
    String text = Scalars.text(in, 64);
    boolean earlier = text.startsWith("-");
    Duration read = DurationParser.parse(earlier ? text.substring(1) : text);
    if (read == null || read.isZero() || read.compareTo(MAX_OFFSET) > 0) {
      throw new InvalidFieldException("must be a duration such as 1h, or -1h for earlier");
    }
    return earlier ? read.negated() : read;
  }

  public static BulkForm read(String json) {
    Draft form = new Draft();
    FieldErrors errors = new FieldErrors();
    new ObjectReader<>(TABLE, Set.of()).readBody(json, form, errors);
    errors.require("action", form.action);
    if (form.action == Action.MOVE) {
      errors.require("by", form.by);
    } else if (form.by != null) {
      errors.add("/by", "is allowed only with the action move");
    }
    if (form.misfire != null && form.action != Action.PAUSE && form.action != Action.RESUME) {
      errors.add("/misfire_policy", "is allowed only with the actions pause and resume");
    }
    if (Boolean.TRUE.equals(form.holdsRetries) && form.action != Action.PAUSE) {
      errors.add("/hold_retries", "is allowed only with the action pause");
    }
    errors.refuse();
    checkDestination(form);
    return new BulkForm(
        Objects.requireNonNull(form.action),
        form.reason,
        form.by,
        form.handler,
        form.queue,
        form.ids,
        !Boolean.FALSE.equals(form.holdsRetries),
        form.misfire);
  }

  private static void checkDestination(Draft form) {
    FieldErrors errors = new FieldErrors();
    boolean isSet = form.handler != null || form.queue != null;
    if (form.action == Action.REASSIGN && !isSet) {
      errors.add("/handler", "or queue is required with the action reassign");
    } else if (form.action != Action.REASSIGN && isSet) {
      errors.add(
          form.handler != null ? "/handler" : "/queue",
          "is allowed only with the action reassign; to select jobs, use the query parameter");
    }
    errors.refuse();
  }
}
