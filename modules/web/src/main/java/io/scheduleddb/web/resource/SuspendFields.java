package io.scheduleddb.web.resource;

import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.step.StepLimits;
import io.scheduleddb.web.json.FieldErrors;
import io.scheduleddb.web.json.InvalidFieldException;
import io.scheduleddb.web.json.JsonInput;
import io.scheduleddb.web.json.Scalars;
import io.scheduleddb.web.json.TimeParser;
import jakarta.json.stream.JsonParser.Event;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The fields of a `suspend` report, each of which may be absent.
public record SuspendFields(
    @Nullable String name,
    @Nullable Duration delay,
    @Nullable Instant until,
    @Nullable String children,
    @Nullable Duration timeout,
    @Nullable String checkpoint) {
  /// Reads the name of a step, or the key of a child.
  public static String readName(JsonInput in) {
    String name = Scalars.text(in, StepLimits.MAX_NAME_LENGTH);
    if (name.isEmpty()) {
      throw new InvalidFieldException("must not be empty");
    }
    return name;
  }

  static Duration readWait(JsonInput in, Duration min) {
    if (in.event() == Event.VALUE_STRING
        && TimeParser.duration(in.text()).compareTo(StepLimits.MAX_LIFETIME) > 0) {
      throw new InvalidFieldException(
          "is %s, but an execution can wait for at most %d days"
              .formatted(in.text(), StepLimits.MAX_LIFETIME.toDays()));
    }
    return Scalars.duration(in, min, StepLimits.MAX_LIFETIME);
  }

  /// Reports an error unless the fields describe exactly one kind of wait.
  void check(FieldErrors errors) {
    boolean isSleep =
        name != null
            && (delay == null) != (until == null)
            && children == null
            && timeout == null
            && checkpoint == null;
    boolean isGroup =
        children != null && name == null && delay == null && until == null && checkpoint == null;
    boolean isSnooze =
        delay != null && name == null && until == null && children == null && timeout == null;
    if (!isSleep && !isGroup && !isSnooze) {
      errors.add(
          "",
          "send name with either delay or until to sleep, children with an optional timeout to wait for a group, or delay with an optional checkpoint to snooze");
    } else if (isSnooze && Objects.requireNonNull(delay).compareTo(StepLimits.MIN_SNOOZE) < 0) {
      errors.add("/delay", "must be at least 1 s for a snooze, not " + delay);
    }
  }

  /// Returns the wait. Times are rounded up to milliseconds, so that it never ends early.
  LeaseReport.Suspend action() {
    if (children != null) {
      return new LeaseReport.AwaitChildren(children, timeout == null ? null : roundedUp(timeout));
    }
    Duration wait = delay == null ? Duration.ZERO : roundedUp(delay);
    return name == null
        ? new LeaseReport.Snooze(wait, checkpoint)
        : new LeaseReport.Sleep(
            name,
            wait,
            until == null
                ? null
                : Instant.EPOCH.plus(roundedUp(Duration.between(Instant.EPOCH, until))));
  }

  private static Duration roundedUp(Duration duration) {
    return duration.plusMillis(1).minusNanos(1).truncatedTo(ChronoUnit.MILLIS);
  }
}
