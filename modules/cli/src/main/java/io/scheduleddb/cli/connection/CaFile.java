package io.scheduleddb.cli.connection;

import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.client.http.ServerTrust;
import java.nio.file.Path;
import javax.net.ssl.SSLContext;

/// Loads the file that `--ca-file` names. An invalid file is a usage error.
public final class CaFile {
  private CaFile() {}

  /// Trusts the CAs in the file in addition to the platform's.
  public static SSLContext withPlatform(Path file) {
    try {
      return ServerTrust.withPlatform(file);
    } catch (IllegalArgumentException e) {
      throw CliException.usage(String.valueOf(e.getMessage()));
    }
  }
}
