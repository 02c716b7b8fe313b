package io.scheduleddb.client.json;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.DayOfWeek;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class MapKeysTest {
  record Index<K>(Map<K, String> entries) {}

  record Indexes(Map<UUID, Long> ids, Map<DayOfWeek, Long> days, Index<Integer> numbers) {}

  @Test
  void keysKeepTheirDeclaredType() {
    var value =
        new Indexes(
            Map.of(new UUID(1, 2), 1L), Map.of(DayOfWeek.MONDAY, 2L), new Index<>(Map.of(-3, "c")));
    assertEquals(value, JsonBinding.read(JsonReader.read(JsonWriter.write(value)), Indexes.class));
  }
}
