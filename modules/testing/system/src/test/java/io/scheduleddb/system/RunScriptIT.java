package io.scheduleddb.system;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Checks the addresses that `scripts/run` gives a node. A launcher that prints them replaces the
/// node, so that the test never listens on a public address.
class RunScriptIT {
  @TempDir private Path project;

  @ParameterizedTest
  @CsvSource({
    "'', '', http=127.0.0.1 raft=127.0.0.1 hosts=localhost",
    "DISCOVERY_STRATEGY=none, --log-level debug, http=127.0.0.1 raft=127.0.0.1 hosts=localhost",
    "HTTP_ALLOWED_HOSTS=dev.test, '', http=127.0.0.1 raft=127.0.0.1 hosts=dev.test",
    "RAFT_HOST=10.0.0.1, '', http=127.0.0.1 raft=10.0.0.1 hosts=localhost",
    "HTTP_HOST=0.0.0.0, '', http=0.0.0.0 raft=127.0.0.1 hosts=",
    "HTTP_HOST=127.0.0.1, '', http=127.0.0.1 raft=127.0.0.1 hosts=",
    "'', --http-host 0.0.0.0, http= raft=127.0.0.1 hosts=",
    "'', --http-host=0.0.0.0, http= raft=127.0.0.1 hosts=",
    "DISCOVERY_STRATEGY=static, '', http= raft= hosts=",
    "'', --raft-advertise-host n1, http= raft= hosts=",
  })
  void theNodeListensOnLoopbackUnlessToldOtherwise(String variable, String flags, String expected)
      throws Exception {
    for (String directory : List.of("scripts/lib", "modules", "jlink", "target/scheduled-db/bin")) {
      Files.createDirectories(project.resolve(directory));
    }
    for (String file : List.of("scripts/run", "scripts/lib/project.sh", "pom.xml")) {
      Files.copy(Path.of("../../..", file), project.resolve(file));
    }
    Path launcher = project.resolve("target/scheduled-db/bin/scheduled-db");
    Files.writeString(
        launcher,
        "#!/bin/sh\necho \"http=$HTTP_HOST raft=$RAFT_HOST hosts=$HTTP_ALLOWED_HOSTS\"\n");
    Files.setPosixFilePermissions(launcher, PosixFilePermissions.fromString("rwx------"));
    Files.createFile(project.resolve("target/scheduled-db/release"));

    List<String> command = new ArrayList<>(List.of("env", "-i", "PATH=" + System.getenv("PATH")));
    command.addAll(List.of((variable + " sh scripts/run " + flags).strip().split(" ")));
    Process run =
        new ProcessBuilder(command).directory(project.toFile()).redirectErrorStream(true).start();
    String output = new String(run.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, run.waitFor(), output);
    assertEquals(expected, output.lines().toList().getLast());
  }
}
