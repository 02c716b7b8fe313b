package io.scheduleddb.cli.terminal;

import jakarta.json.JsonValue;
import java.util.List;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.ReaderException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.parser.ParserImpl;
import org.snakeyaml.engine.v2.scanner.StreamReader;

/// Reads and writes YAML 1.2, whose values match JSON's: `on` and `no` are strings. Numbers keep
/// their spelling, and written text contains no character that a terminal would interpret.
public final class YamlDocuments {
  /// The parser needs no size limit, because [TextFile] enforces one. Its buffer is large: the
  /// scanner copies a value each time it refills its buffer, so a small buffer makes long values
  /// slow.
  private static final LoadSettings SETTINGS =
      LoadSettings.builder().setCodePointLimit(Integer.MAX_VALUE).setBufferSize(1 << 16).build();

  private YamlDocuments() {}

  /// Parses all non-empty documents to JSON values.
  ///
  /// @throws CliException if the text is not valid YAML; the message names `where` as its source
  public static List<JsonValue> read(String text, String where) {
    return parse(text, where).stream().map(SourceValue::value).toList();
  }

  /// Like [#read], but keeps the line numbers.
  public static List<SourceValue> parse(String text, String where) {
    try {
      ParserImpl events = new ParserImpl(SETTINGS, new StreamReader(SETTINGS, text));
      return new YamlSourceParser(events, where).documents();
    } catch (MarkedYamlEngineException e) {
      throw YamlHints.describe(e, text, where);
    } catch (ReaderException e) {
      throw YamlHints.describe(e, text, where);
    } catch (YamlEngineException | IllegalArgumentException e) {
      throw CliException.badData(where + " is not valid YAML: " + e.getMessage());
    }
  }

  /// Returns a YAML document with a trailing line break.
  public static String write(JsonValue value) {
    return YamlWriter.write(value);
  }
}
