package io.scheduleddb.api.log;

import io.scheduleddb.api.access.ApiKey;
import io.scheduleddb.api.access.KeySecret;
import io.scheduleddb.api.codec.ApiKeyCodec;
import io.scheduleddb.api.codec.ProtoFields;
import io.scheduleddb.api.codec.ProtoWriter;
import io.scheduleddb.api.codec.SecretCodec;
import io.scheduleddb.api.secret.Secret;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The commands for API keys and secrets.
public sealed interface CredentialCommand extends Command {
  /// Stores a new API key.
  record CreateKey(ApiKey key)
      implements CredentialCommand, ClientCommand<Reply.KeyStored>, StoringCommand {}

  /// Gives an API key a new secret. The previous secret is accepted until `until`.
  record RotateKey(String id, KeySecret secret, Instant until)
      implements CredentialCommand, ClientCommand<Reply.KeyStored> {}

  /// Deletes an API key.
  record DeleteKey(String id) implements CredentialCommand, ClientCommand<Reply.Deleted> {}

  /// Records that an API key was used at `at`.
  record NoteKeyUse(String id, Instant at) implements CredentialCommand, ClientCommand<Reply> {}

  /// Creates a secret or changes its value. The previous value signs calls until `until`.
  ///
  /// @param sealed the value, encrypted by the node that received the request
  /// @param unchanged set if the value is the one that is already stored; `until` is then ignored
  record PutSecret(String name, String sealed, Instant until, @Nullable Unchanged unchanged)
      implements CredentialCommand, ClientCommand<Reply.SecretStored>, StoringCommand {
    public PutSecret(String name, String sealed, Instant until) {
      this(name, sealed, until, null);
    }

    /// Indicates that the value is unchanged, so that it is stored again without a rotation. The
    /// node that received the request determines this, because the state machine can't compare
    /// encrypted values.
    ///
    /// @param current the stored ciphertext that was compared; the command fails if it has changed
    /// @param previous the earlier values to keep, encrypted again with the newest key
    public record Unchanged(String current, List<Secret.Sealed> previous) {
      public Unchanged {
        previous = List.copyOf(previous);
      }
    }
  }

  /// Deletes a secret.
  record DeleteSecret(String name) implements CredentialCommand, ClientCommand<Reply.Deleted> {}

  /// The wire format and the properties of each command.
  final class Types {
    static final List<CommandType.Builder<?>> ALL =
        List.of(
            CommandType.define(80, CreateKey.class)
                .write((out, it) -> out.message(1, it.key(), ApiKeyCodec::write))
                .read(in -> new CreateKey(in.message(1, ApiKeyCodec::read)))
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
                .auditSubject(RotateKey::id)
                .takesNoLock()
                .exemptFromStorageLimits()
                .advancesNoJob(),
            CommandType.define(82, DeleteKey.class)
                .write((out, it) -> out.text(1, it.id()))
                .read(in -> new DeleteKey(in.text(1)))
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
                .auditSubject(_ -> null)
                .takesNoLock()
                .exemptFromStorageLimits()
                .advancesNoJob(),
            CommandType.define(84, PutSecret.class)
                .write(Types::writePut)
                .read(Types::readPut)
                .auditSubject(PutSecret::name)
                .takesNoLock()
                .stores(_ -> 0)
                .advancesNoJob(),
            CommandType.define(85, DeleteSecret.class)
                .write((out, it) -> out.text(1, it.name()))
                .read(in -> new DeleteSecret(in.text(1)))
                .auditSubject(DeleteSecret::name)
                .takesNoLock()
                .exemptFromStorageLimits()
                .advancesNoJob());

    private Types() {}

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
}
