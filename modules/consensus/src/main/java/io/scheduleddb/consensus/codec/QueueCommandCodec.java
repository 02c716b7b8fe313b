package io.scheduleddb.consensus.codec;

import io.scheduleddb.api.codec.ProtoReader;
import io.scheduleddb.api.codec.ProtoWriter;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.OAuthClient;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.log.Command;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// Encodes the queue commands of `log.proto`, from `PutQueue` to `HoldQueue`.
final class QueueCommandCodec {
  private QueueCommandCodec() {}

  static void writePut(ProtoWriter out, Command.PutQueue put) {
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
    NoticeCommandCodec.write(out, 10, queue.notices());
    out.maybeText(12, OAuthClient.textOrNull(queue.oauth()));
  }

  static Command readPut(ProtoReader in) {
    String name = "";
    int starts = 0;
    Duration period = Duration.ZERO;
    int concurrency = 0;
    int keyConcurrency = 1;
    boolean paused = false;
    @Nullable String reason = null;
    boolean keepsPause = false;
    @Nullable String signingSecret = null;
    @Nullable String onFailure = null;
    @Nullable String onSuccess = null;
    @Nullable String oauth = null;
    while (in.next()) {
      switch (in.field()) {
        case 1 -> name = in.text();
        case 2 -> starts = in.small();
        case 3 -> period = Duration.ofMillis(in.number());
        case 4 -> concurrency = in.small();
        case 5 -> keyConcurrency = in.small();
        case 6 -> paused = in.flag();
        case 7 -> reason = in.text();
        case 8 -> keepsPause = in.flag();
        case 9 -> signingSecret = in.text();
        case 10 -> onFailure = in.text();
        case 11 -> onSuccess = in.text();
        case 12 -> oauth = in.text();
        default -> in.skip();
      }
    }
    Queue.Rate rate = starts == 0 ? null : new Queue.Rate(starts, period);
    return new Command.PutQueue(
        new Queue(
            name,
            rate,
            concurrency,
            keyConcurrency,
            paused,
            reason,
            signingSecret,
            NoticeCommandCodec.notices(onFailure, onSuccess),
            OAuthClient.parseOrNull(oauth)),
        keepsPause);
  }

  static void writeDelete(ProtoWriter out, Command.DeleteQueue delete) {
    out.text(1, delete.name());
  }

  static Command readDelete(ProtoReader in) {
    return new Command.DeleteQueue(readName(in));
  }

  static void writePause(ProtoWriter out, Command.PauseQueue pause) {
    out.text(1, pause.name());
    out.flag(2, pause.paused());
    out.maybeText(3, pause.reason());
  }

  static Command readPause(ProtoReader in) {
    String name = "";
    boolean paused = false;
    @Nullable String reason = null;
    while (in.next()) {
      switch (in.field()) {
        case 1 -> name = in.text();
        case 2 -> paused = in.flag();
        case 3 -> reason = in.text();
        default -> in.skip();
      }
    }
    return new Command.PauseQueue(name, paused, reason);
  }

  static void writeLineUp(ProtoWriter out, Command.LineUp lineUp) {
    out.message(1, lineUp.entry(), AttemptCodec::writeEntry);
    out.number(2, lineUp.fence());
    out.maybeTime(3, lineUp.nextDue());
  }

  static Command readLineUp(ProtoReader in) {
    @Nullable SlotEntry entry = null;
    long fence = 0;
    @Nullable Instant nextDue = null;
    while (in.next()) {
      switch (in.field()) {
        case 1 -> entry = in.message(AttemptCodec::readEntry);
        case 2 -> fence = in.number();
        case 3 -> nextDue = in.time();
        default -> in.skip();
      }
    }
    return new Command.LineUp(EntryCodec.required(entry, "slot entry"), fence, nextDue);
  }

  static void writeProceed(ProtoWriter out, Command.Proceed proceed) {
    out.text(1, proceed.queue());
  }

  static Command readProceed(ProtoReader in) {
    return new Command.Proceed(readName(in));
  }

  static void writeHold(ProtoWriter out, Command.HoldQueue hold) {
    out.text(1, hold.queue());
    out.time(2, hold.until());
  }

  static Command readHold(ProtoReader in) {
    String name = "";
    Instant until = Instant.EPOCH;
    while (in.next()) {
      switch (in.field()) {
        case 1 -> name = in.text();
        case 2 -> until = in.time();
        default -> in.skip();
      }
    }
    return new Command.HoldQueue(name, until);
  }

  private static String readName(ProtoReader in) {
    String name = "";
    while (in.next()) {
      if (in.field() == 1) {
        name = in.text();
      } else {
        in.skip();
      }
    }
    return name;
  }
}
