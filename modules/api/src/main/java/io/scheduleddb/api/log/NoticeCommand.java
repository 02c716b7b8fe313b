package io.scheduleddb.api.log;

import static io.scheduleddb.api.log.LogFormat.RELEASE_1_0;
import static io.scheduleddb.api.log.LogFormat.RELEASE_1_1;

import io.scheduleddb.api.codec.ProtoFields;
import io.scheduleddb.api.codec.ProtoWriter;
import io.scheduleddb.api.delivery.Notice;
import io.scheduleddb.api.job.JobNotices;
import io.scheduleddb.api.job.NoticeRule;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The commands for notifications.
public sealed interface NoticeCommand extends Command {
  /// Replaces a recipient's pending notices, from `first` to `last`, with jobs that deliver them.
  /// Applies only if `first` is the oldest pending notice, so that commands with overlapping ranges
  /// neither repeat nor drop a notice.
  ///
  /// @param first null in the commands of release 1.0, which apply if any of their notices is
  ///   pending
  /// @param overflow whether the job is the overflow job of its namespace, which is exempt from
  ///   limits
  record SendNotices(
      Notice.@Nullable Place first,
      Notice.Place last,
      List<JobCommand.CreateJob> jobs,
      boolean overflow)
      implements NoticeCommand {
    public SendNotices {
      jobs = List.copyOf(jobs);
    }
  }

  /// Stores the cluster's default notification rules, taken from the leader's configuration.
  record SetDefaultNotices(JobNotices notices) implements NoticeCommand {}

  /// The wire format and the properties of each command.
  final class Types {
    static final List<CommandType.Builder<?>> ALL =
        List.of(
            CommandType.define(87, SendNotices.class)
                .write(Types::writeSend)
                .read(Types::readSend)
                .since(Types::format)
                .takesNoLock()
                .exemptFromStorageLimits()
                .advancesNoJob(),
            CommandType.define(88, SetDefaultNotices.class)
                .write((out, it) -> writeRules(out, 1, it.notices()))
                .read(in -> new SetDefaultNotices(readRules(in, 1)))
                .since(it -> LogFormat.of(it.notices()))
                .takesNoLock()
                .exemptFromStorageLimits()
                .advancesNoJob());

    private Types() {}

    static void writeSend(ProtoWriter out, SendNotices send) {
      Notice.Place last = send.last();
      out.text(1, last.url());
      out.flag(2, last.alarm());
      out.number(3, last.index());
      out.number(4, last.job());
      out.time(5, last.due());
      send.jobs().forEach(job -> out.message(6, job, JobCommand.Types::writeCreate));
      out.flag(7, send.overflow());
      Notice.Place first = send.first();
      if (first != null) {
        out.number(8, first.index());
        out.number(9, first.job());
        out.time(10, first.due());
      }
    }

    private static SendNotices readSend(ProtoFields in) {
      String url = in.text(1);
      boolean alarm = in.flag(2);
      return new SendNotices(
          in.has(8) ? new Notice.Place(url, alarm, in.number(8), in.number(9), in.time(10)) : null,
          new Notice.Place(url, alarm, in.number(3), in.number(4), in.time(5)),
          in.messages(6, JobCommand.Types::readCreate),
          in.flag(7));
    }

    /// Writes the failure rule to field `first` and the success rule to the next field.
    static void writeRules(ProtoWriter out, int first, JobNotices notices) {
      NoticeRule onFailure = notices.onFailure();
      NoticeRule onSuccess = notices.onSuccess();
      out.maybeText(first, onFailure == null ? null : onFailure.text());
      out.maybeText(first + 1, onSuccess == null ? null : onSuccess.text());
    }

    static JobNotices readRules(ProtoFields in, int first) {
      return JobNotices.of(
          NoticeRule.parseOrNull(in.maybeText(first)),
          NoticeRule.parseOrNull(in.maybeText(first + 1)));
    }

    private static int format(SendNotices send) {
      int own = send.overflow() || !send.last().destination().isPlain() ? RELEASE_1_1 : RELEASE_1_0;
      return send.jobs().stream().mapToInt(LogFormat::of).reduce(own, Math::max);
    }
  }
}
