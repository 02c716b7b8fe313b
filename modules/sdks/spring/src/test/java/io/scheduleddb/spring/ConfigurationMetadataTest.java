package io.scheduleddb.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.client.JsonObject;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.ClassUtils;

/** Keeps the metadata for editors and the manual in sync with the properties. */
class ConfigurationMetadataTest {
  private static final Path METADATA =
      Path.of("src/main/resources/META-INF/spring-configuration-metadata.json");

  @Test
  void theMetadataAndTheManualHaveEveryPropertyWithItsDefault() throws IOException {
    Map<String, String> defaults =
        new TreeMap<>(
            Map.of(
                "scheduled-db.enabled", "true", "management.health.scheduled-db.enabled", "true"));
    Map<String, String> types = new TreeMap<>();
    defaults.keySet().forEach(name -> types.put(name, Boolean.class.getName()));
    collect("scheduled-db", ScheduledDbProperties.class, defaults, types);
    Map<String, String> described = new TreeMap<>();
    for (JsonObject property : JsonObject.parse(Files.readString(METADATA)).objects("properties")) {
      String name = property.string("name").orElseThrow();
      assertEquals(types.get(name), property.string("type").orElseThrow(), name);
      described.put(name, Objects.toString(property.value("defaultValue"), ""));
    }
    assertEquals(defaults, described);
    String page = Files.readString(Path.of("../../../docs/sdks/spring.md"));
    defaults.forEach((name, value) ->
        assertTrue(
            page.contains("| `" + name + "` | " + (value.isEmpty() ? " |" : "`" + value + "`")),
            name));
  }

  private static void collect(
      String prefix, Class<?> type, Map<String, String> defaults, Map<String, String> types) {
    RecordComponent[] components = type.getRecordComponents();
    for (int i = 0; i < components.length; i++) {
      String name =
          prefix
              + "."
              + components[i].getName().replaceAll("[A-Z]", "-$0").toLowerCase(Locale.ROOT);
      DefaultValue value =
          type.getDeclaredConstructors()[0].getParameters()[i].getAnnotation(DefaultValue.class);
      if (components[i].getType().isRecord()) {
        collect(name, components[i].getType(), defaults, types);
      } else {
        Type declared = components[i].getGenericType();
        Type boxed =
            declared instanceof Class<?> raw
                ? ClassUtils.resolvePrimitiveIfNecessary(raw)
                : declared;
        types.put(name, boxed.getTypeName());
        defaults.put(name, value == null ? "" : String.join(",", value.value()));
      }
    }
  }
}
