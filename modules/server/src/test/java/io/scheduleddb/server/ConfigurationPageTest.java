package io.scheduleddb.server;

import static io.scheduleddb.server.ConfigurationPageGenerator.PAGE;
import static io.scheduleddb.server.ConfigurationPageGenerator.ROW;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.server.config.Setting;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Arrays;
import java.util.List;
import java.util.regex.MatchResult;
import org.junit.jupiter.api.Test;

class ConfigurationPageTest {
  @Test
  void thePageHasTheSettings() throws IOException {
    assertEquals(
        ConfigurationPageGenerator.render(), Files.readString(PAGE), "run scripts/generate");
  }

  @Test
  void thePageHasEverySettingOnceAndSaysWhenToChangeIt() throws IOException {
    List<MatchResult> rows = ROW.matcher(Files.readString(PAGE)).results().toList();
    assertEquals(
        Arrays.stream(Setting.values()).map(Enum::name).sorted().toList(),
        rows.stream().map(row -> row.group(1)).sorted().toList());
    rows.forEach(row -> assertTrue(!row.group(2).isBlank(), row.group(1)));
  }
}
