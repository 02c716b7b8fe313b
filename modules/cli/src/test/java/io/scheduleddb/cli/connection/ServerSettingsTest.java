package io.scheduleddb.cli.connection;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.Terminal;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServerSettingsTest {
  private static ServerSettings settings(String variable, String value) {
    PrintStream out = new PrintStream(OutputStream.nullOutputStream());
    Terminal terminal =
        new Terminal(
            Map.of(variable, value),
            InputStream.nullInputStream(),
            out,
            out,
            ZoneOffset.UTC,
            InstantSource.system());
    return ServerSettings.of(
        new ServerSettings.Flags("a.test", null, null, null, "team", NetworkOptions.NONE),
        terminal);
  }

  @Test
  void takesTheFirstKeyOfAFile(@TempDir Path folder) throws Exception {
    Path file =
        Files.writeString(folder.resolve("admin.key"), "# until May\r\n\r\nold \r\nnew\r\n");
    assertEquals("old", settings("SCHEDULED_DB_KEY_FILE", file.toString()).key());
  }

  @Test
  void refusesAKeyWithALineBreakWithoutShowingIt() {
    CliException refusal =
        assertThrows(CliException.class, () -> settings("SCHEDULED_DB_KEY", "hunter22\nnew"));
    assertFalse(refusal.text().contains("hunter22"), refusal.text());
  }
}
