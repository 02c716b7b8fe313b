package io.scheduleddb.consensus.codec;

import io.scheduleddb.api.access.ApiKey;
import io.scheduleddb.api.access.KeySecret;
import io.scheduleddb.api.codec.ApiKeyCodec;
import io.scheduleddb.api.codec.ProtoReader;
import io.scheduleddb.api.codec.ProtoWriter;
import io.scheduleddb.api.log.Command;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// Encodes `CreateKey`, `RotateKey`, `DeleteKey` and `NoteKeyUse` of `log.proto`.
final class KeyCommandCodec {
  private KeyCommandCodec() {}

  static void writeCreate(ProtoWriter out, Command.CreateKey create) {
    out.message(1, create.key(), ApiKeyCodec::write);
  }

  static Command readCreate(ProtoReader in) {
    @Nullable ApiKey key = null;
    while (in.next()) {
      if (in.field() == 1) {
        key = in.message(ApiKeyCodec::read);
      } else {
        in.skip();
      }
    }
    return new Command.CreateKey(EntryCodec.required(key, "API key"));
  }

  static void writeRotate(ProtoWriter out, Command.RotateKey rotate) {
    out.text(1, rotate.id());
    out.message(2, rotate.secret(), ApiKeyCodec::write);
    out.time(3, rotate.until());
  }

  static Command readRotate(ProtoReader in) {
    String id = "";
    @Nullable KeySecret secret = null;
    Instant until = Instant.EPOCH;
    while (in.next()) {
      switch (in.field()) {
        case 1 -> id = in.text();
        case 2 -> secret = in.message(ApiKeyCodec::readSecret);
        case 3 -> until = in.time();
        default -> in.skip();
      }
    }
    return new Command.RotateKey(id, EntryCodec.required(secret, "secret"), until);
  }

  static void writeDelete(ProtoWriter out, Command.DeleteKey delete) {
    out.text(1, delete.id());
  }

  static Command readDelete(ProtoReader in) {
    String id = "";
    while (in.next()) {
      if (in.field() == 1) {
        id = in.text();
      } else {
        in.skip();
      }
    }
    return new Command.DeleteKey(id);
  }

  static void writeUse(ProtoWriter out, Command.NoteKeyUse use) {
    out.text(1, use.id());
    out.time(2, use.at());
  }

  static Command readUse(ProtoReader in) {
    String id = "";
    Instant at = Instant.EPOCH;
    while (in.next()) {
      switch (in.field()) {
        case 1 -> id = in.text();
        case 2 -> at = in.time();
        default -> in.skip();
      }
    }
    return new Command.NoteKeyUse(id, at);
  }
}
