package io.scheduleddb.consensus.codec;

import io.scheduleddb.api.audit.AuditEntry;
import io.scheduleddb.api.audit.AuditedRequest;
import io.scheduleddb.api.codec.ProtoEnums;
import io.scheduleddb.api.codec.ProtoReader;
import io.scheduleddb.api.codec.ProtoWriter;
import io.scheduleddb.api.log.Command;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Encodes `AuditedRequest` and `NoteAudit` of `log.proto`.
final class AuditCommandCodec {
  private AuditCommandCodec() {}

  static void writeRequest(ProtoWriter out, AuditedRequest request) {
    out.text(1, request.actor());
    out.maybeText(2, request.key());
    out.text(3, request.address());
    out.text(4, request.action());
  }

  static AuditedRequest readRequest(ProtoReader in) {
    String actor = "";
    @Nullable String key = null;
    String address = "";
    String action = "";
    while (in.next()) {
      switch (in.field()) {
        case 1 -> actor = in.text();
        case 2 -> key = in.text();
        case 3 -> address = in.text();
        case 4 -> action = in.text();
        default -> in.skip();
      }
    }
    return new AuditedRequest(actor, key, address, action);
  }

  static void writeNote(ProtoWriter out, Command.NoteAudit note) {
    note.entries().forEach(entry -> out.message(1, entry, AuditCommandCodec::writeEntry));
  }

  static Command readNote(ProtoReader in) {
    List<AuditEntry> entries = new ArrayList<>();
    while (in.next()) {
      if (in.field() == 1) {
        entries.add(in.message(AuditCommandCodec::readEntry));
      } else {
        in.skip();
      }
    }
    return new Command.NoteAudit(entries);
  }

  private static void writeEntry(ProtoWriter out, AuditEntry entry) {
    out.message(1, entry.request(), AuditCommandCodec::writeRequest);
    out.maybeText(2, entry.subject());
    out.number(3, ProtoEnums.AUDIT_RESULT.number(entry.result()));
    out.number(4, entry.count());
  }

  private static AuditEntry readEntry(ProtoReader in) {
    @Nullable AuditedRequest request = null;
    @Nullable String subject = null;
    AuditEntry.Result result = AuditEntry.Result.DONE;
    int count = 0;
    while (in.next()) {
      switch (in.field()) {
        case 1 -> request = in.message(AuditCommandCodec::readRequest);
        case 2 -> subject = in.text();
        case 3 -> result = ProtoEnums.AUDIT_RESULT.read(in);
        case 4 -> count = in.small();
        default -> in.skip();
      }
    }
    return new AuditEntry(EntryCodec.required(request, "request"), subject, result, count);
  }
}
