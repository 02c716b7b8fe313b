package io.scheduleddb.cli.terminal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/// Converts JSON to YAML and back.
class YamlDocumentsTest {
  @Test
  void readsHandwrittenYaml() {
    JsonValue read =
        YamlDocuments.read(
                """
                id: report   # a comment
                at: 2026-12-24T09:00:00Z
                on: yes
                port: 08
                text: |
                  two
                  lines
                list: [1, 1.50, true, null, "1"]
                """,
                "test")
            .getFirst();
    assertEquals(
        "{\"id\":\"report\",\"at\":\"2026-12-24T09:00:00Z\",\"on\":\"yes\",\"port\":8,"
            + "\"text\":\"two\\nlines\\n\",\"list\":[1,1.50,true,null,\"1\"]}",
        read.toString());
  }

  @Test
  void numbersKeepTheirDigits() {
    JsonValue read =
        YamlDocuments.read("[19.90, 0.1234567890123456789012, 1234567890123456789]", "test")
            .getFirst();
    assertEquals("[19.90,0.1234567890123456789012,1234567890123456789]", read.toString());
    String written = YamlDocuments.write(YamlDocuments.plain(read));
    assertEquals(List.of(read), YamlDocuments.read(written, "test"));
  }

  @Test
  void namesTheFileThatIsWrong() {
    CliException refusal =
        assertThrows(CliException.class, () -> YamlDocuments.read("a: [", "jobs.yaml"));
    assertEquals(CliException.BAD_DATA, refusal.exitCode());
    assertEquals("jobs.yaml", refusal.text().substring(0, 9));
  }

  /// Every string survives a round trip, whatever it looks like.
  @Test
  void survivesARoundTrip() {
    Random random = new Random(14);
    String[] texts = {
      "",
      " ",
      "yes",
      "null",
      "~",
      "1",
      "1e3",
      "0x1f",
      "0o17",
      "a: b",
      "- a",
      "#",
      "'",
      "\"",
      "\n",
      "a\nb\n",
      "\u0007",
      "é",
      "日本",
      "\uD83D\uDE00",
      "@daily",
      "*/5 * * * *",
      "{a}",
      "[",
      "%",
      "&a",
      "!x",
      "|",
      ">",
      "=",
      "<<",
      "2026-12-24",
      "12:30",
      ".inf",
      "-",
      "?",
      "\t"
    };
    for (int i = 0; i < 500; i++) {
      var object = JsonDocuments.JSON.createObjectBuilder();
      for (int j = random.nextInt(5); j >= 0; j--) {
        object.add(
            "k" + texts[random.nextInt(texts.length)],
            texts[random.nextInt(texts.length)] + texts[random.nextInt(texts.length)]);
      }
      JsonObject value = object.build();
      String yaml = YamlDocuments.write(YamlDocuments.plain(value));
      assertEquals(List.of(value), YamlDocuments.read(yaml, "test"), yaml);
    }
  }
}
