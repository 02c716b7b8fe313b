package io.scheduleddb.consensus.codec;

import io.scheduleddb.api.codec.ProtoReader;
import io.scheduleddb.api.codec.ProtoWriter;
import io.scheduleddb.api.codec.SecretCodec;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.secret.Secret;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/// Encodes `PutSecret` and `DeleteSecret` of `log.proto`.
final class SecretCommandCodec {
  private SecretCommandCodec() {}

  static void writePut(ProtoWriter out, Command.PutSecret put) {
    out.text(1, put.name());
    out.text(2, put.sealed());
    out.time(3, put.until());
    Command.PutSecret.Unchanged unchanged = put.unchanged();
    if (unchanged != null) {
      out.maybeText(4, unchanged.current());
      unchanged.previous().forEach(value -> out.message(5, value, SecretCodec::writeValue));
    }
  }

  static Command readPut(ProtoReader in) {
    String name = "";
    String sealed = "";
    Instant until = Instant.EPOCH;
    String current = null;
    List<Secret.Sealed> previous = new ArrayList<>();
    while (in.next()) {
      switch (in.field()) {
        case 1 -> name = in.text();
        case 2 -> sealed = in.text();
        case 3 -> until = in.time();
        case 4 -> current = in.text();
        case 5 -> previous.add(in.message(SecretCodec::readValue));
        default -> in.skip();
      }
    }
    return new Command.PutSecret(
        name,
        sealed,
        until,
        current == null ? null : new Command.PutSecret.Unchanged(current, previous));
  }

  static void writeDelete(ProtoWriter out, Command.DeleteSecret delete) {
    out.text(1, delete.name());
  }

  static Command readDelete(ProtoReader in) {
    String name = "";
    while (in.next()) {
      if (in.field() == 1) {
        name = in.text();
      } else {
        in.skip();
      }
    }
    return new Command.DeleteSecret(name);
  }
}
