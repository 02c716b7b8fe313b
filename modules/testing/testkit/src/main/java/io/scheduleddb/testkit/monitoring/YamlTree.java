package io.scheduleddb.testkit.monitoring;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.representer.Representer;

/// Reads YAML into mutable maps and lists, and writes it back. An unexpected structure throws
/// [ClassCastException] or [NullPointerException], which fails the test.
public final class YamlTree {
  private YamlTree() {}

  /// Parses a single document.
  @SuppressWarnings("unchecked")
  public static Map<String, Object> read(String text) {
    return (Map<String, Object>) yaml().load(text);
  }

  /// Parses all non-empty documents.
  @SuppressWarnings("unchecked")
  public static List<Map<String, Object>> readAll(String text) {
    return StreamSupport.stream(yaml().loadAll(text).spliterator(), false)
        .filter(Objects::nonNull)
        .map(document -> (Map<String, Object>) document)
        .toList();
  }

  public static String write(Map<String, Object> document) {
    return yaml().dump(document);
  }

  /// Returns the list of maps under `name`, or an empty list if it is absent.
  @SuppressWarnings("unchecked")
  public static List<Map<String, Object>> maps(Map<String, Object> map, String name) {
    Object list = map.get(name);
    return list == null ? List.of() : new ArrayList<>((List<Map<String, Object>>) list);
  }

  /// Returns the map under `name`, or an empty map if it is absent.
  @SuppressWarnings("unchecked")
  public static Map<String, Object> map(Map<String, Object> map, String name) {
    Object child = map.get(name);
    return child == null ? Map.of() : (Map<String, Object>) child;
  }

  /// Returns the map at a path of keys.
  public static Map<String, Object> at(Map<String, Object> map, String... path) {
    Map<String, Object> at = map;
    for (String name : path) {
      at = map(at, name);
    }
    return at;
  }

  /// Returns the string under `name`, or an empty string if it is absent.
  public static String text(Map<String, Object> map, String name) {
    @Nullable Object text = map.get(name);
    return text == null ? "" : text.toString();
  }

  private static Yaml yaml() {
    DumperOptions dump = new DumperOptions();
    dump.setDefaultFlowStyle(DumperOptions.FlowStyle.BLOCK);
    return new Yaml(new SafeConstructor(new LoaderOptions()), new Representer(dump), dump);
  }
}
