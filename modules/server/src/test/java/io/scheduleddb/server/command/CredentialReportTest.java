package io.scheduleddb.server.command;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.FailStop;
import io.scheduleddb.api.access.ApiKey;
import io.scheduleddb.api.access.KeyBinding;
import io.scheduleddb.api.access.KeySecret;
import io.scheduleddb.api.access.Scope;
import io.scheduleddb.api.secret.Secret;
import io.scheduleddb.api.telemetry.Telemetry;
import io.scheduleddb.server.config.Configuration;
import io.scheduleddb.server.config.SettingSource;
import io.scheduleddb.server.process.CommandFailedException;
import io.scheduleddb.storage.SqliteJobStore;
import io.scheduleddb.storage.StorageOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What a restore reports about API keys and secrets.
class CredentialReportTest {
  private static final Instant NOW = Instant.parse("2026-06-01T12:00:00Z");

  @TempDir Path directory;
  private SqliteJobStore store;

  @BeforeEach
  void open() {
    FailStop failStop =
        (what, cause) -> {
          throw new AssertionError(what, cause);
        };
    store =
        SqliteJobStore.open(
            StorageOptions.of(directory.resolve("store.db")), failStop, Telemetry.Store.NONE);
  }

  @AfterEach
  void close() {
    store.close();
  }

  /// Returns settings with one key for each hexadecimal digit.
  private Configuration withKeys(String... digits) throws IOException {
    Path file =
        Files.write(
            directory.resolve("keys" + String.join("", digits)),
            Stream.of(digits).map(digit -> digit.repeat(64)).toList());
    return Configuration.of(
        new SettingSource(
            List.of(),
            digits.length == 0 ? Map.of() : Map.of("SECRETS_KEY_FILE", file.toString())));
  }

  private void putSecret(String name, Configuration configuration) {
    var sealed = new Secret.Sealed(configuration.secrets().cipher().seal(name, "value"), null);
    store.write(writer -> {
      writer.secrets().put(new Secret(name, List.of(sealed), NOW, NOW));
      return name;
    });
  }

  @Test
  void listsTheFirstValidKeysAndCountsAll() throws IOException {
    for (int i = 100; i < 220; i++) {
      ApiKey key =
          new ApiKey(
              "k" + i,
              "two\nlines",
              Set.of(Scope.READ),
              KeyBinding.NONE,
              List.of(new KeySecret("00", "00", null)),
              NOW,
              i == 100 ? NOW : null,
              null);
      store.write(writer -> {
        writer.apiKeys().put(key);
        return key;
      });
    }
    String report = CredentialReport.of(store, withKeys(), NOW);
    assertTrue(
        report.startsWith("API keys that will be valid: 119\n  k101 \"two lines\": read\n"),
        report);
    assertTrue(report.contains("and 69 more") && report.contains("revoked"), report);
    assertFalse(report.contains("k151") || report.contains("warning"), report);
  }

  @Test
  void verifiesEverySecretOrWarnsWithoutAKey() throws IOException {
    Configuration current = withKeys("a");
    IntStream.range(0, 110).forEach(i -> putSecret("s" + i, current));
    putSecret("team/old", withKeys("b"));

    var failure =
        assertThrows(CommandFailedException.class, () -> CredentialReport.of(store, current, NOW));
    assertTrue(String.valueOf(failure.getMessage()).contains("team/old"), failure::getMessage);
    assertTrue(CredentialReport.of(store, withKeys("a", "b"), NOW).contains("111, all verified"));
    assertTrue(CredentialReport.of(store, withKeys(), NOW).contains("weren't verified"));
    assertTrue(CredentialReport.of(store, withKeys(), NOW).contains("never become ready"));
  }
}
