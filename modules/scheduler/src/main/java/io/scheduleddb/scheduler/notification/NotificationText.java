package io.scheduleddb.scheduler.notification;

import io.scheduleddb.api.JsonText;
import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.delivery.Notification;
import io.scheduleddb.api.job.Job;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The human-readable text of a notification.
///
/// @param title a few words, shown in lists
/// @param text one or two sentences
record NotificationText(String title, String text) {
  private static final int LONGEST_TITLE = 200;

  NotificationText {
    if (title.length() > LONGEST_TITLE) {
      boolean splitsPair = Character.isLowSurrogate(title.charAt(LONGEST_TITLE));
      title = title.substring(0, splitsPair ? LONGEST_TITLE - 1 : LONGEST_TITLE);
    }
  }

  static NotificationText of(Notification notification, Job job, @Nullable Execution execution) {
    String name = Objects.requireNonNullElse(job.spec().name(), job.id().name());
    int failures = notification.failures();
    return switch (notification.kind()) {
      case FAILED ->
          new NotificationText(
              name + " failed", name + " failed" + inARow(failures) + why(execution));
      case MISSED ->
          new NotificationText(
              name + " was missed",
              name
                  + " was due at "
                  + JsonText.MILLIS.format(notification.place().due())
                  + " and wasn't called"
                  + why(execution));
      case PAUSED ->
          new NotificationText(
              name + " is paused",
              name + " is paused: it failed" + inARow(failures) + why(execution));
      case RECOVERED ->
          new NotificationText(
              name + " works again",
              name
                  + " works again, after "
                  + (failures == 1 ? "a failure" : failures + " failures"));
      case MERGED -> digest(notification.count(), notification.at(), List.of(name));
      case COMPLETED -> new NotificationText(name + " is done", name + " is done");
    };
  }

  /// Returns the text for a digest of `count` notifications.
  static NotificationText digest(int count, Instant from, Collection<String> ids) {
    return new NotificationText(
        count + " more notifications",
        "%d more notifications since %s, including those for the jobs %s"
            .formatted(count, JsonText.MILLIS.format(from), String.join(", ", ids)));
  }

  private static String inARow(int failures) {
    return failures > 1 ? " " + failures + " times in a row" : "";
  }

  private static String why(@Nullable Execution execution) {
    if (execution == null) {
      return "";
    }
    if (execution.reason() != null) {
      return ": " + execution.reason();
    }
    if (execution.attempts().isEmpty()) {
      return "";
    }
    Attempt last = execution.attempts().getLast();
    String error = last.result().errorMessage();
    int status = last.result().httpStatus();
    String cause = error != null ? error : status != 0 ? "HTTP " + status : "no answer";
    return ": " + cause + (last.number() > 1 ? ", after " + last.number() + " attempts" : "");
  }
}
