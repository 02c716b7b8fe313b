package io.scheduleddb.api.log;

import io.scheduleddb.api.codec.ProtoFields;
import io.scheduleddb.api.codec.ProtoWriter;
import io.scheduleddb.api.delivery.Notification;
import io.scheduleddb.api.job.JobNotifications;
import io.scheduleddb.api.job.NotificationRule;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The commands for notifications.
public sealed interface NotificationCommand extends Command {
  /// Replaces a recipient's pending notifications, from `first` to `last`, with jobs that deliver
  /// them. Applies only if `first` is the oldest pending notification, so that commands with
  /// overlapping ranges neither repeat nor drop a notification.
  ///
  /// @param first null in the commands of release 1.0, which apply if any of their notifications is
  ///   pending
  /// @param overflow whether the job is the overflow job of its namespace, which is exempt from
  ///   limits
  record SendNotifications(
      Notification.@Nullable Place first,
      Notification.Place last,
      List<JobCommand.CreateJob> jobs,
      boolean overflow)
      implements NotificationCommand {
    public SendNotifications {
      jobs = List.copyOf(jobs);
    }
  }

  /// Stores the cluster's default notification rules, taken from the leader's configuration.
  record SetDefaultNotifications(JobNotifications notifications) implements NotificationCommand {}

  /// The wire format and the properties of each command.
  final class Types {
    static final List<CommandType.Builder<?>> ALL =
        List.of(
            CommandType.define(87, SendNotifications.class)
                .write(Types::writeSend)
                .read(Types::readSend)
                .takesNoLock()
                .exemptFromStorageLimits()
                .advancesNoJob(),
            CommandType.define(88, SetDefaultNotifications.class)
                .write((out, it) -> writeRules(out, 1, it.notifications()))
                .read(in -> new SetDefaultNotifications(readRules(in, 1)))
                .takesNoLock()
                .exemptFromStorageLimits()
                .advancesNoJob());

    private Types() {}

    static void writeSend(ProtoWriter out, SendNotifications send) {
      Notification.Place last = send.last();
      out.text(1, last.address());
      out.flag(2, last.summarizable());
      out.number(3, last.index());
      out.number(4, last.job());
      out.time(5, last.due());
      send.jobs().forEach(job -> out.message(6, job, JobCommand.Types::writeCreate));
      out.flag(7, send.overflow());
      Notification.Place first = send.first();
      if (first != null) {
        out.number(8, first.index());
        out.number(9, first.job());
        out.time(10, first.due());
      }
    }

    private static SendNotifications readSend(ProtoFields in) {
      String address = in.text(1);
      boolean summarizable = in.flag(2);
      return new SendNotifications(
          in.has(8)
              ? new Notification.Place(
                  address, summarizable, in.number(8), in.number(9), in.time(10))
              : null,
          new Notification.Place(address, summarizable, in.number(3), in.number(4), in.time(5)),
          in.messages(6, JobCommand.Types::readCreate),
          in.flag(7));
    }

    /// Writes the failure rule to field `first` and the success rule to the next field.
    static void writeRules(ProtoWriter out, int first, JobNotifications notifications) {
      NotificationRule onFailure = notifications.onFailure();
      NotificationRule onSuccess = notifications.onSuccess();
      out.maybeText(first, onFailure == null ? null : onFailure.text());
      out.maybeText(first + 1, onSuccess == null ? null : onSuccess.text());
    }

    static JobNotifications readRules(ProtoFields in, int first) {
      return JobNotifications.of(
          NotificationRule.parseOrNull(in.maybeText(first)),
          NotificationRule.parseOrNull(in.maybeText(first + 1)));
    }
  }
}
