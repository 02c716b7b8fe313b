package io.scheduleddb.scheduler.notification;

import io.scheduleddb.api.DurationText;
import io.scheduleddb.api.JsonText;
import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.delivery.Notification;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Stall;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.step.ParentLink;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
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

  /// @param missed the number of scheduled times that the event `missed` stands for
  static NotificationText of(
      Notification notification,
      Job job,
      @Nullable ParentLink parent,
      @Nullable Execution execution,
      StallText stalls,
      int missed) {
    String name = Objects.requireNonNullElse(job.spec().name(), job.id().name());
    String subject = name + inParentheses(child(parent), handler(job));
    int failures = notification.failures();
    return switch (notification.kind()) {
      case FAILED ->
          new NotificationText(
              name + " failed", subject + " failed" + inARow(failures) + why(execution));
      case MISSED, DROPPED ->
          new NotificationText(
              name + " was missed", subject + missed(notification, job, execution, missed));
      case PAUSED ->
          new NotificationText(
              name + " is paused",
              subject
                  + " is paused: "
                  + (notification.outcome() == null
                      ? job.reason()
                      : "it failed" + inARow(failures) + why(execution)));
      case OVERDUE ->
          new NotificationText(
              name + " is overdue", subject + " is overdue: " + overdue(notification, job, stalls));
      case BACKLOG ->
          new NotificationText(
              failures + " executions are overdue",
              "%d executions are overdue. The oldest is that of %s: %s"
                  .formatted(failures, subject, overdue(notification, job, stalls)));
      case CLOSED -> closed(job.id());
      case RECOVERED ->
          new NotificationText(
              name + " works again",
              name
                  + " works again, after "
                  + (failures == 0
                      ? "a delay"
                      : failures == 1 ? "a failure" : failures + " failures"));
      case ACKNOWLEDGED ->
          new NotificationText(
              name + " was acknowledged",
              "The " + (failures == 0 ? "delay" : "failure") + " of " + name + " was acknowledged");
      case MERGED -> digest(notification.count(), notification.at(), List.of(name));
      case COMPLETED ->
          new NotificationText(name + " is done", name + inParentheses(child(parent)) + " is done");
    };
  }

  private static String missed(
      Notification notification, Job job, @Nullable Execution execution, int times) {
    String due = JsonText.MILLIS.format(notification.place().due());
    if (notification.place().due().isAfter(notification.at())) {
      return " won't run at %s, and its new schedule has no other time left in that period"
          .formatted(due);
    }
    return (times > 1 ? " was due " + times + " times from " : " was due at ")
        + due
        + (job.spec().target() instanceof Target.Worker ? " and didn't run" : " and wasn't called")
        + why(execution);
  }

  /// Adds a stall that has followed a failure, because that sends no event of its own.
  NotificationText asReminder(Notification.Kind kind, @Nullable Stall stall) {
    boolean isFailure = kind == Notification.Kind.FAILED || kind == Notification.Kind.MISSED;
    String since = isFailure && stall != null ? "; now " + stall.detail() : "";
    return new NotificationText(title, "Reminder: " + text + since);
  }

  static NotificationText closed(JobId job) {
    return new NotificationText(job.name() + " has ended", job.name() + " is no longer scheduled");
  }

  private static String overdue(Notification notification, Job job, StallText stalls) {
    Stall stall = stalls.current(job);
    Instant due = notification.place().due();
    return stall != null
        ? stall.detail()
        : Objects.requireNonNullElse(stalls.at(job, due), OpenState.detail(due, "ended late"));
  }

  /// Returns the text for a digest of `count` notifications.
  static NotificationText digest(int count, Instant from, Collection<String> ids) {
    return new NotificationText(
        count + " more notifications",
        "%d more notifications since %s, including those for the jobs %s"
            .formatted(count, JsonText.MILLIS.format(from), String.join(", ", ids)));
  }

  private static String inParentheses(String... parts) {
    List<String> present = Stream.of(parts).filter(part -> !part.isEmpty()).toList();
    return present.isEmpty() ? "" : " (" + String.join(", ", present) + ")";
  }

  private static String child(@Nullable ParentLink parent) {
    return parent == null ? "" : "child \"%s\" of %s".formatted(parent.key(), parent.id().name());
  }

  /// Names the handler and the queue of a worker job, whose ID is often a generated one.
  private static String handler(Job job) {
    return job.spec().target() instanceof Target.Worker worker
        ? "handler %s, queue %s"
            .formatted(worker.handler(), NamespaceName.local(job.spec().placement().name()))
        : "";
  }

  private static String inARow(int failures) {
    return failures > 1 ? " " + failures + " times in a row" : "";
  }

  private static String why(@Nullable Execution execution) {
    if (execution == null) {
      return "";
    }
    String reason = execution.reason();
    Attempt last = execution.attempts().isEmpty() ? null : execution.attempts().getLast();
    if (last == null || (reason != null && last.result().errorType() == null)) {
      return reason == null ? "" : ": " + DurationText.inStored(reason);
    }
    return ": " + DurationText.inStored(error(last) + (reason == null ? "" : "; " + reason));
  }

  private static String error(Attempt last) {
    return cause(last) + (last.number() > 1 ? ", after " + last.number() + " attempts" : "");
  }

  static String cause(Attempt last) {
    String error = last.result().errorMessage();
    int status = last.result().httpStatus();
    return error != null ? error : status != 0 ? "HTTP " + status : "no answer";
  }
}
