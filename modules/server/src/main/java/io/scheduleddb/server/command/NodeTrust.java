package io.scheduleddb.server.command;

import io.scheduleddb.server.config.Configuration;
import io.scheduleddb.server.config.InvalidSettingException;
import io.scheduleddb.server.credentials.EgressTls;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/// Determines how a command verifies the certificate of the node that it contacts.
public final class NodeTrust {
  /// The same option as in client commands.
  static final String CA_FILE = "--ca-file";

  private static final String CA_VARIABLE = "SCHEDULED_DB_CA_FILE";

  private NodeTrust() {}

  /// Returns a context that trusts the CAs in `--ca-file`, or otherwise the CAs that a node with
  /// these settings trusts. If the settings have no node certificate, `SCHEDULED_DB_CA_FILE` can
  /// also name the file. Returns null to use the platform's CAs.
  public static @Nullable SSLContext of(
      CommandArguments words, Configuration configuration, Map<String, String> environment) {
    String file = words.option(CA_FILE);
    if (file == null && configuration.tls() == null) {
      file = environment.get(CA_VARIABLE);
    }
    if (file == null || file.isBlank()) {
      return configuration.link();
    }
    try {
      return EgressTls.of(Path.of(file), Map.of());
    } catch (IOException | IllegalArgumentException e) {
      throw new InvalidSettingException(CA_FILE + " can't be used: " + e.getMessage());
    }
  }
}
