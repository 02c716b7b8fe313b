package io.scheduleddb.web.resource;

import static io.scheduleddb.web.json.Scalars.field;

import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.step.StepLimits;
import io.scheduleddb.api.step.StepNames;
import io.scheduleddb.web.json.FieldErrors;
import io.scheduleddb.web.json.InvalidFieldException;
import io.scheduleddb.web.json.JsonInput;
import io.scheduleddb.web.json.ObjectReader;
import io.scheduleddb.web.json.ObjectReader.FieldReader;
import io.scheduleddb.web.json.Scalars;
import io.scheduleddb.web.json.TimeParser;
import jakarta.json.stream.JsonParser.Event;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The fields that describe one wait, in a `suspend` report or in an element of `waits`.
public final class WaitForm {
  static final Map<String, FieldReader<WaitForm>> FIELDS =
      Map.of(
          "name", field(WaitForm::readName, (form, v) -> form.name = v),
          "children", field(WaitForm::readName, (form, v) -> form.children = v),
          "event", field(WaitForm::readName, (form, v) -> form.event = v),
          "use", field(WaitForm::readUse, (form, v) -> form.use = v),
          "until", field(Scalars::instant, (form, v) -> form.until = v),
          "timeout",
              field(in -> readWait(in, Duration.ofSeconds(1)), (form, v) -> form.timeout = v),
          "delay", field(in -> readWait(in, Duration.ZERO), (form, v) -> form.delay = v));

  static final String KINDS =
      "name with either delay or until to sleep, children with an optional timeout to wait for a group, event with a timeout to wait for an event";

  private static final ObjectReader<WaitForm> READER = new ObjectReader<>(FIELDS, Set.of());

  @Nullable String name;
  @Nullable Duration delay;
  int use = 1;
  private @Nullable Instant until;
  private @Nullable String children;
  private @Nullable String event;
  private @Nullable Duration timeout;

  WaitForm() {}

  /// Reads the name of a step, or the key of a child.
  public static String readName(JsonInput in) {
    String name = Scalars.text(in, StepLimits.MAX_NAME_LENGTH);
    if (name.isEmpty()) {
      throw new InvalidFieldException("must not be empty");
    }
    return name;
  }

  /// Reads which use of a name is meant, from 1.
  public static int readUse(JsonInput in) {
    return (int) Scalars.integer(in, 1, StepLimits.MAX_STEPS);
  }

  private static Duration readWait(JsonInput in, Duration min) {
    if (in.event() == Event.VALUE_STRING
        && TimeParser.duration(in.text()).compareTo(StepLimits.MAX_LIFETIME) > 0) {
      throw new InvalidFieldException(
          "is %s, but an execution can wait for at most %d days"
              .formatted(in.text(), StepLimits.MAX_LIFETIME.toDays()));
    }
    return Scalars.duration(in, min, StepLimits.MAX_LIFETIME);
  }

  /// Reads the field `waits`.
  static List<LeaseReport.Wait> readList(JsonInput list) {
    Set<String> names = new HashSet<>();
    return Scalars.list(
        list,
        StepLimits.MAX_STEPS,
        in -> {
          Scalars.expect(in, Event.START_OBJECT, "an object");
          WaitForm form = new WaitForm();
          READER.readInside(in, form);
          LeaseReport.Wait wait = form.toWait();
          if (wait == null) {
            throw new InvalidFieldException("must have one of: " + KINDS);
          }
          if (!names.add(wait.name())) {
            throw new InvalidFieldException("repeats the name " + StepNames.quoted(wait.name()));
          }
          return wait;
        });
  }

  /// Reads the field `marks`.
  static List<String> readMarks(JsonInput list) {
    return Scalars.list(
        list,
        StepLimits.MAX_MARKS,
        in -> {
          String mark = Scalars.text(in, StepLimits.MAX_MARK_LENGTH);
          if (mark.isEmpty() || mark.chars().anyMatch(c -> c < ' ' || c > '~')) {
            throw new InvalidFieldException(
                "is \"%s\", but must have 1 to %d printable ASCII characters"
                    .formatted(mark, StepLimits.MAX_MARK_LENGTH));
          }
          return mark;
        });
  }

  /// Returns the wait, or null unless the fields describe exactly one. Times are rounded up to
  /// milliseconds, so that it never ends early.
  LeaseReport.@Nullable Wait toWait() {
    if (name != null) {
      boolean isSleep =
          (delay == null) != (until == null)
              && children == null
              && event == null
              && timeout == null;
      Instant end =
          until == null
              ? null
              : Instant.EPOCH.plus(roundedUp(Duration.between(Instant.EPOCH, until)));
      return isSleep
          ? new LeaseReport.Sleep(
              StepNames.of(name, use), delay == null ? Duration.ZERO : roundedUp(delay), end)
          : null;
    }
    if (delay != null || until != null) {
      return null;
    }
    if (children != null && event == null) {
      return new LeaseReport.AwaitChildren(
          StepNames.of(children, use), timeout == null ? null : roundedUp(timeout));
    }
    return event != null && children == null && timeout != null
        ? new LeaseReport.AwaitEvent(StepNames.of(event, use), roundedUp(timeout))
        : null;
  }

  /// Returns the `suspend` report that has these fields, or adds an error and returns null.
  LeaseReport.@Nullable Suspend toSuspension(
      @Nullable List<LeaseReport.Wait> waits, @Nullable String checkpoint, FieldErrors errors) {
    LeaseReport.Wait wait = toWait();
    if (wait != null && waits == null && checkpoint == null) {
      return wait instanceof LeaseReport.Suspend single
          ? single
          : new LeaseReport.AwaitAny(List.of(wait), null);
    }
    boolean isUnnamed =
        name == null
            && children == null
            && event == null
            && until == null
            && timeout == null
            && use == 1;
    if (isUnnamed && delay == null && checkpoint == null && waits != null && !waits.isEmpty()) {
      return new LeaseReport.AwaitAny(waits, null);
    }
    if (!isUnnamed || delay == null) {
      errors.add(
          "",
          "send "
              + KINDS
              + ", waits for several of those, or delay with an optional checkpoint to snooze");
      return null;
    }
    LeaseReport.Snooze snooze = new LeaseReport.Snooze(roundedUp(delay), checkpoint);
    if (waits == null && delay.compareTo(StepLimits.MIN_SNOOZE) < 0) {
      errors.add("/delay", "must be at least 1 s for a snooze, not " + delay);
    }
    return waits == null ? snooze : new LeaseReport.AwaitAny(waits, snooze);
  }

  private static Duration roundedUp(Duration duration) {
    return duration.plusMillis(1).minusNanos(1).truncatedTo(ChronoUnit.MILLIS);
  }
}
