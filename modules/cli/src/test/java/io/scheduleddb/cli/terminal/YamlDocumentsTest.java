package io.scheduleddb.cli.terminal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import jakarta.json.JsonValue;
import java.util.List;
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
        "{\"id\":\"report\",\"at\":\"2026-12-24T09:00:00Z\",\"on\":\"yes\",\"port\":\"08\","
            + "\"text\":\"two\\nlines\\n\",\"list\":[1,1.50,true,null,\"1\"]}",
        read.toString());
  }

  @Test
  void numbersKeepTheirDigits() {
    JsonValue read =
        YamlDocuments.read("[19.90, 0.1234567890123456789012, 1234567890123456789]", "test")
            .getFirst();
    assertEquals("[19.90,0.1234567890123456789012,1234567890123456789]", read.toString());
    String written = YamlDocuments.write(read);
    assertEquals(List.of(read), YamlDocuments.read(written, "test"));
  }

  private static String json(String yaml) {
    return YamlDocuments.read(yaml, "f").getFirst().toString();
  }

  private static void assertRejected(String yaml, int line, String message) {
    CliException error = assertThrows(CliException.class, () -> YamlDocuments.read(yaml, "f"));
    assertEquals(CliException.BAD_DATA, error.exitCode());
    assertTrue(error.text().startsWith("f, line " + line + ": "), error::text);
    assertTrue(error.text().contains(message), error::text);
  }

  @Test
  void numbersKeepTheirSpelling() {
    String numbers = "[98765432109876.54321,25000000.00,12e4567,1E+3,0.0000001,-0,1e99999999999]";
    assertEquals(numbers, json(numbers));
    assertEquals(numbers, JsonDocuments.read(numbers, "f").toString());
    assertEquals("[0.5,-0.5,1.0]", json("[.5, -.5, 1.]"));
  }

  @Test
  void aNumberThatJsonCannotSpellIsTextOrAnErrorInAPayload() {
    for (String number : List.of("01234", "+4930123", "0x1f", "0o17", ".inf", ".nan", "00.5")) {
      assertEquals("{\"a\":\"" + number + "\"}", json("a: " + number));
      assertRejected("id: a\npayload:\n  zip: [" + number + "]", 3, "Put it in quotes");
    }
  }

  @Test
  void keysKeepTheirSpelling() {
    assertEquals("{\"007\":1,\"1.50\":2,\"null\":3}", json("007: 1\n1.50: 2\nnull: 3"));
  }

  @Test
  void commonMistakesGetALineAndAHint() {
    assertRejected("id: a\ncron_expression: */5 * * * *\nname: b", 2, "in quotes");
    assertRejected("id: a\ncron_expression: * * * * *", 2, "in quotes");
    assertRejected("id: a\ncron_expression: *", 2, "in quotes");
    assertRejected("id: a\ncron_expression: @daily", 2, "in quotes");
    assertRejected("id: a\nname: Report: daily", 2, "in quotes");
    assertRejected("id: a\nname: {{ name }}", 2, "in quotes");
    assertRejected("id: a\nkey: !secret", 2, "in quotes");
    assertRejected("id: a\nkey: &secret", 2, "in quotes");
    assertRejected("retry:\n\tmax_attempts: 1", 2, "Indent with spaces");
    assertRejected("id: a\nname: \"C:\\path\"", 2, "backslash");
    assertRejected("id: a\nname: 'b\nqueue: c\n", 2, "closing quote");
    assertRejected("id: a\nname:b\nqueue: c\n", 2, "a colon and a space");
    assertRejected("jobs:\n  - id: a\n   name: b", 3, "indentation");
    assertRejected("id: a\nname: \u001b[2J", 2, "U+001B");
    assertRejected("a: [", 1, "not valid YAML");
  }

  @Test
  void duplicateKeysAreErrors() {
    assertRejected("a: 1\nb: 2\n'a': 3", 3, "duplicate key \"a\", first used on line 1");
    assertRejected("jobs:\n- id: a\n  name: n\n  id: b", 4, "add a dash");
    CliException error =
        assertThrows(CliException.class, () -> JsonDocuments.read("{\"a\":1,\n\"a\":2}", "f"));
    assertEquals("f, line 2: duplicate key \"a\", first used on line 1", error.text());
  }

  @Test
  void resolvesAnyNumberOfAliasesAndMergeKeys() {
    String jobs = "- retry: &retry {max_attempts: 3}\n" + "- retry: *retry\n".repeat(5_000);
    assertEquals(5_001, YamlDocuments.read(jobs, "f").getFirst().asJsonArray().size());
    assertEquals(
        "[{\"a\":1,\"b\":2},{\"b\":3,\"a\":1}]", json("- &base {a: 1, b: 2}\n- {<<: *base, b: 3}"));
  }

  @Test
  void limitsNestingAndTheExpansionOfAliases() {
    assertRejected("[".repeat(5_000), 1, "nested more than 100 levels");
    assertRejected("a: &a [*a]", 1, "not an alias of an earlier value");
    StringBuilder doubling = new StringBuilder("[&a0 x");
    for (int i = 1; i < 70; i++) {
      doubling.append(", &a%d [*a%d, *a%d]".formatted(i, i - 1, i - 1));
    }
    assertRejected(doubling + "]", 1, "aliases expand the file");
  }

  @Test
  void readsLargeFiles() {
    String text = "x\uD83D\uDE00".repeat(1_700_000);
    assertEquals("{\"a\":\"" + text + "\"}", json("a: " + text));
  }
}
