package io.scheduleddb.consensus.codec;

import io.scheduleddb.api.audit.AuditedRequest;
import io.scheduleddb.api.codec.ProtoReader;
import io.scheduleddb.api.codec.ProtoWriter;
import io.scheduleddb.api.log.Command;
import org.jspecify.annotations.Nullable;

/// Encodes `Command` of `log.proto`. The number of the field that is present identifies the
/// command.
public final class CommandCodec {
  /// The field that holds the `AuditedRequest` of a command. Versions without an audit log skip
  /// this field.
  private static final int REQUEST = 90;

  private CommandCodec() {}

  public static void write(ProtoWriter out, Command command) {
    switch (command) {
      case Command.CreateJob create -> out.message(1, create, JobCommandCodec::writeCreate);
      case Command.CancelJob cancel -> out.message(2, cancel, JobCommandCodec::writeCancel);
      case Command.DeleteJob delete -> out.message(3, delete, JobCommandCodec::writeDelete);
      case Command.PauseJob pause -> out.message(4, pause, PauseCommandCodec::writePause);
      case Command.ResumeJob resume -> out.message(5, resume, JobCommandCodec::writeResume);
      case Command.GrantSlot grant -> out.message(6, grant, SlotCommandCodec::writeGrant);
      case Command.CloseSlot close -> out.message(7, close, SlotCommandCodec::writeClose);
      case Command.ReleaseGrants release -> out.message(8, release, SlotCommandCodec::writeRelease);
      case Command.AdvanceJob advance -> out.message(9, advance, SlotCommandCodec::writeAdvance);
      case Command.RecordAttempt record -> out.message(10, record, LedgerCommandCodec::writeRecord);
      case Command.SkipOccurrences skip -> out.message(11, skip, LedgerCommandCodec::writeSkip);
      case Command.PurgeSuccesses purge -> out.message(110, purge, EarlyPurgeCommandCodec::write);
      case Command.PurgeHistory purge -> out.message(12, purge, LedgerCommandCodec::writePurge);
      case Command.RescheduleJob reschedule ->
          out.message(20, reschedule, CalendarCommandCodec::writeReschedule);
      case Command.CheckContent check -> out.message(13, check, (_, _) -> {});
      case Command.DeferOccurrence defer -> out.message(30, defer, OverlapCommandCodec::writeDefer);
      case Command.ReplaceOccurrences replace ->
          out.message(31, replace, OverlapCommandCodec::writeReplace);
      case Command.CreateJobs create -> out.message(25, create, BatchCommandCodec::writeCreate);
      case Command.UseKey use -> out.message(26, use.key(), BatchCommandCodec::writeKey);
      case Command.ReplaceJob replace ->
          out.message(14, replace, JobChangeCommandCodec::writeReplace);
      case Command.Conditional conditional ->
          out.message(15, conditional, JobChangeCommandCodec::writeConditional);
      case Command.TriggerJob trigger ->
          out.message(16, trigger, JobChangeCommandCodec::writeTrigger);
      case Command.RedeliverOccurrence redeliver ->
          out.message(60, redeliver, RedeliveryCommandCodec::writeRedeliver);
      case Command.RedeliverOccurrences redeliver ->
          out.message(61, redeliver, RedeliveryCommandCodec::writeRedeliverAll);
      case Command.NoteZoneData note ->
          out.message(70, note, (inner, it) -> inner.text(1, it.version()));
      case Command.BackfillJob backfill ->
          out.message(62, backfill, RedeliveryCommandCodec::writeBackfill);
      case Command.PutCalendar put -> out.message(40, put, CalendarCommandCodec::writePut);
      case Command.DeleteCalendar delete ->
          out.message(41, delete, CalendarCommandCodec::writeDelete);
      case Command.FollowCalendar follow ->
          out.message(42, follow, CalendarCommandCodec::writeFollow);
      case Command.CalendarChecked checked ->
          out.message(43, checked, CalendarCommandCodec::writeCalendarChecked);
      case Command.PutQueue put -> out.message(50, put, QueueCommandCodec::writePut);
      case Command.DeleteQueue delete -> out.message(51, delete, QueueCommandCodec::writeDelete);
      case Command.PauseQueue pause -> out.message(52, pause, QueueCommandCodec::writePause);
      case Command.LineUp lineUp -> out.message(53, lineUp, QueueCommandCodec::writeLineUp);
      case Command.Proceed proceed -> out.message(54, proceed, QueueCommandCodec::writeProceed);
      case Command.HoldQueue hold -> out.message(55, hold, QueueCommandCodec::writeHold);
      case Command.CreateKey create -> out.message(80, create, KeyCommandCodec::writeCreate);
      case Command.RotateKey rotate -> out.message(81, rotate, KeyCommandCodec::writeRotate);
      case Command.DeleteKey delete -> out.message(82, delete, KeyCommandCodec::writeDelete);
      case Command.NoteKeyUse use -> out.message(83, use, KeyCommandCodec::writeUse);
      case Command.PutSecret put -> out.message(84, put, SecretCommandCodec::writePut);
      case Command.DeleteSecret delete -> out.message(85, delete, SecretCommandCodec::writeDelete);
      case Command.NoteAudit note -> out.message(86, note, AuditCommandCodec::writeNote);
      case Command.SendNotices send -> out.message(87, send, NoticeCommandCodec::writeSend);
      case Command.SetDefaultNotices set -> out.message(88, set, NoticeCommandCodec::writeDefaults);
      case Command.PutNamespace put -> out.message(89, put, NamespaceCommandCodec::writePut);
      case Command.DeleteNamespace delete ->
          out.message(91, delete, NamespaceCommandCodec::writeDelete);
      case Command.Audited audited -> {
        write(out, audited.command());
        out.message(REQUEST, audited.request(), AuditCommandCodec::writeRequest);
      }
      case Command.RetryJob retry -> out.message(65, retry, DeliveryCommandCodec::writeRetry);
      case Command.PauseDeliveries pause ->
          out.message(66, pause, DeliveryCommandCodec::writePause);
      case Command.ResumeDeliveries resume -> out.message(67, resume, (_, _) -> {});
      case Command.EndPause end -> out.message(63, end, PauseCommandCodec::writeEnd);
      case Command.PassPause pass -> out.message(64, pass, PauseCommandCodec::writePass);
    }
  }

  static Command read(ProtoReader in) {
    @Nullable Command command = null;
    @Nullable AuditedRequest request = null;
    int unknown = 0;
    while (in.next()) {
      if (in.field() == REQUEST) {
        request = in.message(AuditCommandCodec::readRequest);
        continue;
      }
      @Nullable Command read = known(in);
      if (read == null) {
        unknown = in.field();
        in.skip();
      } else {
        command = read;
      }
    }
    Command known =
        EntryCodec.required(command, "command this version knows, but field " + unknown);
    return request == null ? known : new Command.Audited(request, known);
  }

  private static Command readCheck(ProtoReader in) {
    while (in.next()) {
      in.skip();
    }
    return new Command.CheckContent();
  }

  private static Command readZoneData(ProtoReader in) {
    String version = "";
    while (in.next()) {
      if (in.field() == 1) {
        version = in.text();
      } else {
        in.skip();
      }
    }
    return new Command.NoteZoneData(version);
  }

  private static @Nullable Command known(ProtoReader in) {
    return switch (in.field()) {
      case 1 -> in.message(JobCommandCodec::readCreate);
      case 2 -> in.message(JobCommandCodec::readCancel);
      case 3 -> in.message(JobCommandCodec::readDelete);
      case 4 -> in.message(PauseCommandCodec::readPause);
      case 5 -> in.message(JobCommandCodec::readResume);
      case 6 -> in.message(SlotCommandCodec::readGrant);
      case 7 -> in.message(SlotCommandCodec::readClose);
      case 8 -> in.message(SlotCommandCodec::readRelease);
      case 9 -> in.message(SlotCommandCodec::readAdvance);
      case 10 -> in.message(LedgerCommandCodec::readRecord);
      case 11 -> in.message(LedgerCommandCodec::readSkip);
      case 12 -> in.message(LedgerCommandCodec::readPurge);
      case 13 -> in.message(CommandCodec::readCheck);
      case 30 -> in.message(OverlapCommandCodec::readDefer);
      case 31 -> in.message(OverlapCommandCodec::readReplace);
      case 25 -> in.message(BatchCommandCodec::readCreate);
      case 26 -> new Command.UseKey(in.message(BatchCommandCodec::readKey));
      case 20 -> in.message(CalendarCommandCodec::readReschedule);
      case 14 -> in.message(JobChangeCommandCodec::readReplace);
      case 15 -> in.message(JobChangeCommandCodec::readConditional);
      case 16 -> in.message(JobChangeCommandCodec::readTrigger);
      case 60 -> in.message(RedeliveryCommandCodec::readRedeliver);
      case 61 -> in.message(RedeliveryCommandCodec::readRedeliverAll);
      case 62 -> in.message(RedeliveryCommandCodec::readBackfill);
      case 40 -> in.message(CalendarCommandCodec::readPut);
      case 41 -> in.message(CalendarCommandCodec::readDelete);
      case 42 -> in.message(CalendarCommandCodec::readFollow);
      case 43 -> in.message(CalendarCommandCodec::readCalendarChecked);
      case 50 -> in.message(QueueCommandCodec::readPut);
      case 51 -> in.message(QueueCommandCodec::readDelete);
      case 52 -> in.message(QueueCommandCodec::readPause);
      case 53 -> in.message(QueueCommandCodec::readLineUp);
      case 54 -> in.message(QueueCommandCodec::readProceed);
      case 55 -> in.message(QueueCommandCodec::readHold);
      case 63 -> in.message(PauseCommandCodec::readEnd);
      case 64 -> in.message(PauseCommandCodec::readPass);
      case 65 -> in.message(DeliveryCommandCodec::readRetry);
      case 66 -> in.message(DeliveryCommandCodec::readPause);
      case 67 -> in.message(DeliveryCommandCodec::readResume);
      case 70 -> in.message(CommandCodec::readZoneData);
      case 80 -> in.message(KeyCommandCodec::readCreate);
      case 81 -> in.message(KeyCommandCodec::readRotate);
      case 82 -> in.message(KeyCommandCodec::readDelete);
      case 83 -> in.message(KeyCommandCodec::readUse);
      case 84 -> in.message(SecretCommandCodec::readPut);
      case 85 -> in.message(SecretCommandCodec::readDelete);
      case 86 -> in.message(AuditCommandCodec::readNote);
      case 87 -> in.message(NoticeCommandCodec::readSend);
      case 88 -> in.message(NoticeCommandCodec::readDefaults);
      case 89 -> in.message(NamespaceCommandCodec::readPut);
      case 91 -> in.message(NamespaceCommandCodec::readDelete);
      case 110 -> in.message(EarlyPurgeCommandCodec::read);
      default -> null;
    };
  }
}
