package io.scheduleddb.cli.oidc;

import io.scheduleddb.cli.connection.ContextFile;
import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.JsonDocuments;
import io.scheduleddb.cli.terminal.JsonFields;
import io.scheduleddb.cli.terminal.PrivateFile;
import io.scheduleddb.cli.terminal.Terminal;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonValue;
import java.io.IOException;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Stores a user's tokens by server. A token is sent only to its own server.
///
/// Concurrent commands update the file under a lock, because many providers accept a refresh token
/// only once.
public final class TokenFile {
  private static final String SERVERS = "servers";

  private final Path file;

  /// Computes new tokens from the stored ones.
  @FunctionalInterface
  interface Change {
    /// @param stored the stored tokens, or null if there are none
    @Nullable TokenSet of(@Nullable TokenSet stored);
  }

  /// Locates the file next to the context file, with the same base name.
  public TokenFile(Terminal terminal) {
    Path contexts = ContextFile.path(terminal);
    String name = contexts.getFileName().toString().replaceFirst("\\.ya?ml$", "");
    file = contexts.resolveSibling(name + ".tokens.json");
  }

  /// Returns the tokens for a server, or null if there are none.
  public @Nullable TokenSet find(URI server) {
    return TokenSet.read(JsonFields.object(servers(), name(server)));
  }

  public void put(URI server, TokenSet tokens) {
    change(server, stored -> tokens);
  }

  /// Removes and returns the tokens for a server, or returns null if there are none.
  public @Nullable TokenSet remove(URI server) {
    TokenSet stored = find(server);
    if (stored != null) {
      change(server, last -> null);
    }
    return stored;
  }

  /// Fails if the file is not writable.
  public void check() {
    try (FileChannel channel = lock()) {
      channel.force(false);
    } catch (IOException e) {
      throw unwritable(e);
    }
  }

  /// Updates the tokens for a server under the lock, and returns the new tokens.
  @Nullable TokenSet change(URI server, Change change) {
    try (FileChannel channel = lock();
        FileLock lock = channel.lock()) {
      JsonObject servers = servers();
      TokenSet stored = TokenSet.read(JsonFields.object(servers, name(server)));
      TokenSet next = change.of(stored);
      if (lock.isValid() && !Objects.equals(next, stored)) {
        JsonObjectBuilder all = JsonDocuments.JSON.createObjectBuilder(servers);
        if (next == null) {
          all.remove(name(server));
        } else {
          all.add(name(server), next.write());
        }
        PrivateFile.write(
            file,
            JsonDocuments.pretty(
                JsonDocuments.JSON.createObjectBuilder().add(SERVERS, all).build()));
      }
      return next;
    } catch (IOException e) {
      throw unwritable(e);
    }
  }

  /// Opens the lock file. It is a separate file, because each write replaces the token file.
  private FileChannel lock() throws IOException {
    Files.createDirectories(file.toAbsolutePath().getParent());
    return FileChannel.open(
        file.resolveSibling(file.getFileName() + ".lock"),
        StandardOpenOption.CREATE,
        StandardOpenOption.WRITE);
  }

  private CliException unwritable(IOException e) {
    return CliException.usage("cannot write " + file + ": " + e.getMessage());
  }

  private JsonObject servers() {
    try {
      JsonValue root = JsonDocuments.read(Files.readString(file), file.toString());
      return root instanceof JsonObject object
          ? JsonFields.object(object, SERVERS)
          : JsonValue.EMPTY_JSON_OBJECT;
    } catch (NoSuchFileException e) {
      return JsonValue.EMPTY_JSON_OBJECT;
    } catch (IOException e) {
      throw CliException.usage("cannot read " + file);
    }
  }

  /// Returns the key for a server, ignoring trailing slashes and the case of the host name.
  private static String name(URI server) {
    String root = server.getScheme() + "://" + server.getRawAuthority();
    return root.toLowerCase(Locale.ROOT) + server.getRawPath().replaceFirst("/+$", "");
  }
}
