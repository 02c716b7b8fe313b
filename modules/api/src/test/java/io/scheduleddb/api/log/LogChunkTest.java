package io.scheduleddb.api.log;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class LogChunkTest {
  @Test
  void theEncodingOfArchivedFilesIsFixed() {
    LogChunk chunk =
        new LogChunk(
            new UUID(1, 2),
            new LogPosition(3, 4),
            Instant.ofEpochMilli(5),
            List.of(new LogChunk.Entry(6, new byte[] {7})));
    assertEquals(
        "5344424c4f473031"
            + "%016x".repeat(6).formatted(1, 2, 3, 4, 5, 6)
            + "0000000107"
            + "d3c5a4cc5a525dec9b79ec3393d38266d4a39162ddd38bcb70a2e88cb4bd59fb",
        HexFormat.of().formatHex(chunk.encode()));
    assertEquals(new LogPosition(6, 5), chunk.last());
  }

  @Test
  void everyChunkSurvivesARoundTripButNoDamage() {
    for (int seed = 0; seed < 300; seed++) {
      Random random = new Random(seed);
      List<LogChunk.Entry> entries = new ArrayList<>();
      for (int i = random.nextInt(5); i > 0; i--) {
        byte[] data = new byte[random.nextInt(3) * random.nextInt(100)];
        random.nextBytes(data);
        entries.add(new LogChunk.Entry(random.nextLong(), data));
      }
      UUID cluster = new UUID(random.nextLong(), random.nextLong());
      LogPosition after = new LogPosition(random.nextLong(), random.nextLong());
      byte[] bytes =
          new LogChunk(cluster, after, Instant.ofEpochMilli(random.nextLong()), entries).encode();
      assertArrayEquals(bytes, LogChunk.decode(bytes).encode(), "seed " + seed);

      byte[] cut = Arrays.copyOf(bytes, random.nextInt(bytes.length));
      bytes[random.nextInt(bytes.length)] ^= (byte) (1 << random.nextInt(8));
      assertThrows(IllegalArgumentException.class, () -> LogChunk.decode(cut), "seed " + seed);
      assertThrows(IllegalArgumentException.class, () -> LogChunk.decode(bytes), "seed " + seed);
    }
  }
}
