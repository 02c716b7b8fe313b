package io.scheduleddb.testkit.model;

import io.scheduleddb.api.delivery.CallSender;
import io.scheduleddb.api.delivery.Notification;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.log.ExecutionCommand;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.ManualRunCommand;
import io.scheduleddb.api.log.NotificationCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.store.JobStore;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Matches the calls that receivers of notifications see with the commands that created their jobs.
public final class NotificationLog {

  /// Captures the log index and the job number in the name of an ordinary notification job.
  private static final Pattern NAME = Pattern.compile("notice-(\\d+)-(\\d+)-\\d+(?:-ok)?");

  /// Overflow jobs reuse their IDs.
  private record Key(JobId job, @Nullable Instant due) {}

  private final Map<Key, SentNotification> byKey = new HashMap<>();
  private final Map<Long, SentNotification> byNumber = new LinkedHashMap<>();

  /// Records a command that has been applied for the first time.
  public void log(LoggedCommand logged, JobStore.Reader reader) {
    switch (logged.command()) {
      case NotificationCommand.SendNotifications send when logged.reply() instanceof Reply.Done ->
          send.jobs().forEach(job -> add(send, job, reader));
      case ExecutionCommand.RecordAttempt record when FailureStreak.outcome(logged) != null ->
          find(record.entry().job()).ifPresent(sent -> sent.finish(logged.position().index()));
      case ManualRunCommand.RedeliverExecutions redeliver ->
          redeliver
              .executions()
              .forEach(each -> find(each.job()).ifPresent(SentNotification::redeliver));
      default -> {}
    }
  }

  private Optional<SentNotification> find(long number) {
    return Optional.ofNullable(byNumber.get(number));
  }

  private void add(
      NotificationCommand.SendNotifications send,
      JobCommand.CreateJob create,
      JobStore.Reader reader) {
    JobId id = create.spec().id();
    Notification.Place last = send.last();
    Matcher name = NAME.matcher(id.name());
    SentNotification sent;
    if (!send.overflow() && create.spec().labels().containsKey("notice_of") && name.matches()) {
      long index = Long.parseLong(name.group(1));
      long job = Long.parseLong(name.group(2));
      sent =
          new SentNotification(
              new Notification.Place(
                  last.address(), last.summarizable(), index, job, Instant.EPOCH),
              index);
    } else {
      sent = new SentNotification(last, Objects.requireNonNull(send.first()).index());
    }
    byKey.put(new Key(id, create.firstDue()), sent);
    byNumber.put(Objects.requireNonNull(reader.job(id), id.value()).number(), sent);
  }

  /// Records a call that is answered with `status`, and returns its notification.
  public SentNotification arrive(CallSender.Delivery call, int status) {
    SentNotification sent =
        Objects.requireNonNull(byKey.get(new Key(call.job(), call.due())), call.executionId());
    sent.arrive(call, status);
    return sent;
  }

  /// Returns all notifications in the order in which they were queued.
  public List<SentNotification> all() {
    return byNumber.values().stream()
        .sorted(Comparator.comparingLong(sent -> sent.place().index()))
        .toList();
  }
}
