package io.scheduleddb.api.schema;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Test;

class LogProtoTest {
  @Test
  void eachJobFieldIsDeclaredInLogProto() throws IOException {
    assertEquals(
        LogProtoGenerator.render(),
        Files.readString(LogProtoGenerator.FILE),
        "run scripts/generate");
  }
}
