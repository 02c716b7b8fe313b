package io.scheduleddb.cli.connection;

import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.client.http.ServerTrust;
import java.nio.file.Path;
import javax.net.ssl.SSLContext;

/// Loads the file that `--ca-file` names. An invalid file is a usage error.
public final class CaFile {
  private CaFile() {}

  /// Trusts only the CAs in the file.
  static SSLContext alone(Path file) {
    return load(file, false);
  }

  /// Trusts the CAs in the file in addition to the platform's.
  public static SSLContext withPlatform(Path file) {
    return load(file, true);
  }

  private static SSLContext load(Path file, boolean withPlatform) {
    try {
      return withPlatform ? ServerTrust.withPlatform(file) : ServerTrust.of(file);
    } catch (IllegalArgumentException e) {
      throw CliException.usage(String.valueOf(e.getMessage()));
    }
  }
}
