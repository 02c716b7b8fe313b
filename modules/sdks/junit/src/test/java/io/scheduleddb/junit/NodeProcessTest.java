package io.scheduleddb.junit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how the executable is found and started, using scripts as substitutes. */
class NodeProcessTest {
  @TempDir private Path folder;

  private Path program(String script) throws IOException {
    Path file = folder.resolve("scheduled-db");
    Files.writeString(file, "#!/bin/sh\n" + script + "\n");
    return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
  }

  @Test
  void startsTheProgramAndReadsWhereItListens() throws IOException {
    Path program =
        program("echo \"{\\\"url\\\":\\\"http://127.0.0.1:1/$*\\\"}\"; exec cat > /dev/null");
    NodeProcess node = NodeProcess.start(program, Instant.parse("2027-03-01T00:00:00Z"), List.of());
    assertEquals("http://127.0.0.1:1/dev --port 0 --now 2027-03-01T00:00:00Z", node.url());
    node.close();
  }

  @Test
  void reportsAReleaseWithoutTheDevCommand() throws IOException {
    Path program = program("exit 64");
    String message =
        assertThrows(IllegalStateException.class, () -> NodeProcess.start(program, null, List.of()))
            .getMessage();
    assertTrue(message.contains("has the dev command"), message);
  }

  @Test
  void prefersTheConfiguredExecutableToThePath() throws IOException {
    Path program = program("exit 0");
    Path other = Files.createDirectories(folder.resolve("empty"));
    Map<String, String> onPath = Map.of("PATH", other + ":" + folder);
    assertEquals(program, ProgramFinder.find(null, onPath::get));
    assertEquals(program, ProgramFinder.find(program.toString(), key -> null));
    Map<String, String> named = Map.of("SCHEDULED_DB", program.toString(), "PATH", "/nowhere");
    assertEquals(program, ProgramFinder.find(null, named::get));
    String wrong =
        assertThrows(
                IllegalStateException.class,
                () -> ProgramFinder.find("/nowhere/scheduled-db", onPath::get))
            .getMessage();
    assertTrue(wrong.contains("scheduled-db.program names \"/nowhere/scheduled-db\""), wrong);
    assertTrue(wrong.contains("export SCHEDULED_DB="), wrong);
  }
}
