package io.scheduleddb.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DevelopmentPortTest {
  @TempDir private Path directory;

  @Test
  void thePreviousPortIsChosenOnlyIfItIsFree() throws IOException {
    var port = new DevelopmentPort(directory.resolve("port"));
    int previous;
    try (var listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      previous = listener.getLocalPort();
      port.save("http://127.0.0.1:" + previous);
      assertEquals(0, port.choose());
    }
    assertEquals(previous, port.choose());
  }

  @Test
  void withoutAValidFileTheNodeChooses() throws IOException {
    var port = new DevelopmentPort(directory.resolve("port"));
    assertEquals(0, port.choose());
    for (String content : List.of("", "http", "-1", "65536")) {
      Files.writeString(port.file(), content);
      assertEquals(0, port.choose(), content);
    }
  }
}
