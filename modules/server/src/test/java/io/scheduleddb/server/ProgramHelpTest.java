package io.scheduleddb.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.server.config.Setting;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ProgramHelpTest {
  @Test
  void theOverviewFitsTwoScreens() {
    String help = ProgramHelp.of("--help");
    assertTrue(help.lines().count() <= 50, help);
  }

  @Test
  void everyTopicFitsEightyColumns() {
    for (String topic :
        List.of("--help", "backup", "restore", "audit", "health", "recover", "settings")) {
      assertEquals(
          List.of(), ProgramHelp.of(topic).lines().filter(line -> line.length() > 80).toList());
    }
  }

  @Test
  void settingsAndOperatorCommandsHaveTheirOwnTopics() {
    String settings = ProgramHelp.of("settings");
    for (Setting setting : Setting.values()) {
      assertTrue(settings.contains("\n  " + setting.flag() + "\n"), setting.flag());
    }
    assertTrue(ProgramHelp.of("restore").contains("restore --check FILE"));
  }
}
