package io.scheduleddb.api.log;

import static io.scheduleddb.api.log.LogFormat.RELEASE_1_0;
import static io.scheduleddb.api.log.LogFormat.RELEASE_1_1;

import io.scheduleddb.api.codec.ApiKeyCodec;
import io.scheduleddb.api.codec.ProtoFields;
import io.scheduleddb.api.codec.ProtoWriter;
import io.scheduleddb.api.codec.SecretCodec;
import io.scheduleddb.api.log.Command.CreateKey;
import io.scheduleddb.api.log.Command.DeleteKey;
import io.scheduleddb.api.log.Command.DeleteSecret;
import io.scheduleddb.api.log.Command.NoteKeyUse;
import io.scheduleddb.api.log.Command.PutSecret;
import io.scheduleddb.api.log.Command.RotateKey;
import java.util.List;

/// Defines the wire format and the properties of the commands for API keys and secrets.
final class CredentialCommandTypes {
  static final List<CommandType.Builder<?>> ALL =
      List.of(
          CommandType.define(80, CreateKey.class)
              .write((out, it) -> out.message(1, it.key(), ApiKeyCodec::write))
              .read(in -> new CreateKey(in.message(1, ApiKeyCodec::read)))
              .since(RELEASE_1_0)
              .auditSubject(it -> it.key().id())
              .takesNoLock()
              .stores(_ -> 0)
              .advancesNoJob(),
          CommandType.define(81, RotateKey.class)
              .write((out, it) -> {
                out.text(1, it.id());
                out.message(2, it.secret(), ApiKeyCodec::write);
                out.time(3, it.until());
              })
              .read(in ->
                  new RotateKey(in.text(1), in.message(2, ApiKeyCodec::readSecret), in.time(3)))
              .since(RELEASE_1_0)
              .auditSubject(RotateKey::id)
              .takesNoLock()
              .exemptFromStorageLimits()
              .advancesNoJob(),
          CommandType.define(82, DeleteKey.class)
              .write((out, it) -> out.text(1, it.id()))
              .read(in -> new DeleteKey(in.text(1)))
              .since(RELEASE_1_0)
              .auditSubject(DeleteKey::id)
              .takesNoLock()
              .exemptFromStorageLimits()
              .advancesNoJob(),
          CommandType.define(83, NoteKeyUse.class)
              .write((out, it) -> {
                out.text(1, it.id());
                out.time(2, it.at());
              })
              .read(in -> new NoteKeyUse(in.text(1), in.time(2)))
              .since(RELEASE_1_0)
              .auditSubject(_ -> null)
              .takesNoLock()
              .exemptFromStorageLimits()
              .advancesNoJob(),
          CommandType.define(84, PutSecret.class)
              .write(CredentialCommandTypes::writePut)
              .read(CredentialCommandTypes::readPut)
              .since(it -> it.unchanged() == null ? RELEASE_1_0 : RELEASE_1_1)
              .auditSubject(PutSecret::name)
              .takesNoLock()
              .stores(_ -> 0)
              .advancesNoJob(),
          CommandType.define(85, DeleteSecret.class)
              .write((out, it) -> out.text(1, it.name()))
              .read(in -> new DeleteSecret(in.text(1)))
              .since(RELEASE_1_0)
              .auditSubject(DeleteSecret::name)
              .takesNoLock()
              .exemptFromStorageLimits()
              .advancesNoJob());

  private CredentialCommandTypes() {}

  static void writePut(ProtoWriter out, PutSecret put) {
    out.text(1, put.name());
    out.text(2, put.sealed());
    out.time(3, put.until());
    PutSecret.Unchanged unchanged = put.unchanged();
    if (unchanged != null) {
      out.maybeText(4, unchanged.current());
      unchanged.previous().forEach(value -> out.message(5, value, SecretCodec::writeValue));
    }
  }

  private static PutSecret readPut(ProtoFields in) {
    PutSecret.Unchanged unchanged =
        in.has(4)
            ? new PutSecret.Unchanged(in.text(4), in.messages(5, SecretCodec::readValue))
            : null;
    return new PutSecret(in.text(1), in.text(2), in.time(3), unchanged);
  }
}
