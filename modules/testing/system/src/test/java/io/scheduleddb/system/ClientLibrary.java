package io.scheduleddb.system;

import io.scheduleddb.client.ScheduledDbClient;
import java.io.File;
import java.net.URI;
import java.nio.file.Path;
import tools.jackson.core.JsonParser;

/// Locates the freshly built Java client, for programs that run in their own JVM.
final class ClientLibrary {
  static final Path CLIENT = location(ScheduledDbClient.class);
  static final Path JACKSON = location(JsonParser.class);

  /// The class path or module path of the client and its dependency.
  static final String PATH = CLIENT + File.pathSeparator + JACKSON;

  private ClientLibrary() {}

  private static Path location(Class<?> type) {
    return Path.of(URI.create(type.getProtectionDomain().getCodeSource().getLocation().toString()));
  }
}
