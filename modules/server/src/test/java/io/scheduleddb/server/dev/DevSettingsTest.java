package io.scheduleddb.server.dev;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.server.config.Configuration;
import io.scheduleddb.server.config.InvalidSettingException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the flags of a test node.
class DevSettingsTest {
  @TempDir private Path folder;

  private DevSettings read(String... arguments) throws IOException {
    Path key = Files.writeString(folder.resolve("key"), "0123456789abcdef".repeat(4));
    return DevSettings.read(List.of(arguments), folder, key);
  }

  private String refusal(String... arguments) {
    return String.valueOf(
        assertThrows(InvalidSettingException.class, () -> read(arguments)).getMessage());
  }

  @Test
  void listensOnThisMachineAlone() throws IOException {
    Configuration usual = read().configuration();
    assertEquals(new Configuration.Address("127.0.0.1", 8080), usual.http());
    assertEquals(0, read("--port", "0").configuration().http().port());
    assertEquals(9090, read("--http-port=9090").configuration().http().port());
  }

  @Test
  void takesAnInstantAndOrdinarySettings() throws IOException {
    DevSettings settings = read("--now", "2027-03-01T09:00:00+01:00", "--job-execution-timeout=5s");
    assertEquals(Instant.parse("2027-03-01T08:00:00Z"), settings.now());
    assertEquals(Duration.ofSeconds(5), settings.configuration().limits().attemptTimeout());
    assertEquals(0, read().now().getNano(), "in whole seconds");
  }

  @Test
  void rejectsUnsupportedFlags() {
    assertTrue(refusal("--peers", "a:1").contains("\"--peers\" is not a flag of a test node"));
    assertTrue(refusal("--data-dir=data").contains("is not a flag"));
    assertTrue(refusal("--port").contains("--port has no value"));
    assertTrue(refusal("--now", "monday").contains("such as 2027-03-01T08:00:00Z, not \"monday\""));
    assertTrue(refusal("--now", "1969-01-01T00:00:00Z").contains("after 1970"));
  }
}
