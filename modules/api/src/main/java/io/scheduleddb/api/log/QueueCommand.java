package io.scheduleddb.api.log;

import io.scheduleddb.api.codec.KeyOverridesCodec;
import io.scheduleddb.api.codec.ProtoFields;
import io.scheduleddb.api.codec.ProtoReader;
import io.scheduleddb.api.codec.ProtoWriter;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.KeyOverrides;
import io.scheduleddb.api.job.OAuthClient;
import io.scheduleddb.api.job.Queue;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The commands for queues.
public sealed interface QueueCommand extends Command {
  /// Sets the limits of a queue.
  ///
  /// @param keepsPause whether to keep the current pause state instead of the one in `queue`
  /// @param expected if set, the command is refused unless the queue has these settings, apart from
  ///   its pause
  record PutQueue(Queue queue, boolean keepsPause, @Nullable Queue expected)
      implements QueueCommand, ClientCommand<Reply.QueueSet>, StoringCommand {
    public PutQueue(Queue queue, boolean keepsPause) {
      this(queue, keepsPause, null);
    }
  }

  /// Removes the settings of a queue.
  record DeleteQueue(String name) implements QueueCommand, ClientCommand<Reply.Deleted> {}

  /// Pauses or resumes a queue.
  record PauseQueue(String name, boolean paused, @Nullable String reason)
      implements QueueCommand, ClientCommand<Reply.QueueSet>, StoringCommand {}

  /// Enqueues a due attempt that must wait for its queue or concurrency key. It starts as soon as
  /// it is admitted.
  ///
  /// @param fence the fence of the grant under which this was decided
  /// @param nextDue the job's next scheduled time, used if the attempt has to wait
  record Enqueue(SlotEntry entry, long fence, @Nullable Instant nextDue) implements QueueCommand {}

  /// Admits the waiting executions that a queue now has room for, because its limits have changed
  /// or its rate limit permits another start.
  record Proceed(String queue) implements QueueCommand {}

  /// Blocks a queue's calls until `until`, because a receiver asked to back off.
  ///
  /// @param key the only concurrency key to block, or null
  record HoldQueue(String queue, Instant until, @Nullable String key) implements QueueCommand {}

  /// The wire format and the properties of each command.
  final class Types {
    static final List<CommandType.Builder<?>> ALL =
        List.of(
            CommandType.define(50, PutQueue.class)
                .write(Types::writePut)
                .read(Types::readPut)
                .since(it -> format(it.queue()))
                .auditSubject(it -> it.queue().name())
                .locks(
                    it -> it.queue().paused() ? new CommandLock.OfQueue(it.queue().name()) : null)
                .stores(_ -> 0)
                .advancesNoJob(),
            CommandType.define(51, DeleteQueue.class)
                .write((out, it) -> out.text(1, it.name()))
                .read(in -> new DeleteQueue(in.text(1)))
                .auditSubject(DeleteQueue::name)
                .takesNoLock()
                .exemptFromStorageLimits()
                .advancesNoJob(),
            CommandType.define(52, PauseQueue.class)
                .write((out, it) -> {
                  out.text(1, it.name());
                  out.flag(2, it.paused());
                  out.maybeText(3, it.reason());
                })
                .read(in -> new PauseQueue(in.text(1), in.flag(2), in.maybeText(3)))
                .auditSubject(PauseQueue::name)
                .locks(it -> it.paused() ? new CommandLock.OfQueue(it.name()) : null)
                .stores(_ -> 0)
                .advancesNoJob(),
            CommandType.define(53, Enqueue.class)
                .write((out, it) -> {
                  out.message(1, it.entry(), AttemptCodec::writeEntry);
                  out.number(2, it.fence());
                  out.maybeTime(3, it.nextDue());
                })
                .read(in ->
                    new Enqueue(
                        in.message(1, AttemptCodec::readEntry), in.number(2), in.maybeTime(3)))
                .takesNoLock()
                .exemptFromStorageLimits()
                .advancesNoJob(),
            CommandType.define(54, Proceed.class)
                .write((out, it) -> out.text(1, it.queue()))
                .read(in -> new Proceed(in.text(1)))
                .takesNoLock()
                .exemptFromStorageLimits()
                .advancesNoJob(),
            CommandType.define(55, HoldQueue.class)
                .write((out, it) -> {
                  out.text(1, it.queue());
                  out.time(2, it.until());
                  out.maybeText(3, it.key());
                })
                .read(in -> new HoldQueue(in.text(1), in.time(2), in.maybeText(3)))
                .locks(it -> new CommandLock.OfQueue(it.queue()))
                .exemptFromStorageLimits()
                .advancesNoJob());

    private Types() {}

    /// Returns the oldest format for a queue. Release 1.5 can't read an override of a limit that
    /// the other keys lack, or any `key_backoff` but `release` in a fair queue.
    private static int format(Queue queue) {
      boolean limitsSingleKeys =
          queue.keyOverrides().byKey().values().stream()
              .anyMatch(own ->
                  (own.concurrency() > 0 && queue.keyConcurrency() == 0)
                      || (own.rate() != null && queue.keyRate() == null));
      boolean hasNewBackoff =
          switch (queue.keyBackoff()) {
            case BY_LIMIT -> false;
            case HOLD -> true;
            case RELEASE -> !queue.order().fair();
          };
      return limitsSingleKeys || hasNewBackoff ? LogFormat.VERSION_2_0 : LogFormat.OLDEST_WRITTEN;
    }

    static void writePut(ProtoWriter out, PutQueue put) {
      Queue queue = put.queue();
      out.text(1, queue.name());
      if (queue.rate() != null) {
        out.number(2, queue.rate().starts());
        out.number(3, queue.rate().period().toMillis());
      }
      out.number(4, queue.concurrency());
      out.number(5, queue.keyConcurrency());
      out.flag(6, queue.paused());
      out.maybeText(7, queue.reason());
      out.flag(8, put.keepsPause());
      out.maybeText(9, queue.signingSecret());
      NotificationCommand.Types.writeRules(out, 10, queue.notifications());
      out.maybeText(12, OAuthClient.textOrNull(queue.oauth()));
      out.number(13, queue.rate() == null ? 0 : queue.rate().burst());
      out.flag(14, queue.order().fair());
      out.flag(15, queue.order().strictPriority());
      if (queue.keyRate() != null) {
        out.number(16, queue.keyRate().starts());
        out.span(17, queue.keyRate().period());
        out.number(18, queue.keyRate().burst());
      }
      out.maybeSpan(19, queue.keepCompleted());
      out.maybeMessage(
          20, put.expected(), (inner, expected) -> writePut(inner, new PutQueue(expected, false)));
      out.flag(21, queue.keyBackoff() == Queue.KeyBackoff.RELEASE);
      if (!queue.keyOverrides().isEmpty()) {
        out.message(22, queue.keyOverrides(), KeyOverridesCodec::write);
      }
      out.flag(23, queue.keyBackoff() == Queue.KeyBackoff.HOLD);
    }

    private static PutQueue readPut(ProtoFields in) {
      int starts = in.small(2);
      Queue queue =
          new Queue(
              in.text(1),
              starts == 0 ? null : new Queue.Rate(starts, in.span(3), in.small(13)),
              in.small(4),
              in.has(5) || in.flag(14) ? in.small(5) : 1,
              in.flag(6),
              in.maybeText(7),
              in.maybeText(9),
              NotificationCommand.Types.readRules(in, 10),
              OAuthClient.parseOrNull(in.maybeText(12)),
              new Queue.Order(in.flag(14), in.flag(15)),
              in.small(16) == 0 ? null : new Queue.Rate(in.small(16), in.span(17), in.small(18)),
              in.maybe(19, ProtoReader::span),
              in.flag(21)
                  ? Queue.KeyBackoff.RELEASE
                  : in.flag(23) ? Queue.KeyBackoff.HOLD : Queue.KeyBackoff.BY_LIMIT,
              in.has(22) ? in.message(22, KeyOverridesCodec::read) : KeyOverrides.NONE);
      return new PutQueue(
          queue, in.flag(8), in.maybeMessage(20, inner -> readPut(inner.fields()).queue()));
    }
  }
}
