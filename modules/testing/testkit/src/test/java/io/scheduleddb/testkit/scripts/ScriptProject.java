package io.scheduleddb.testkit.scripts;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// A copy of the project's scripts on an imitated Linux machine. Its home directory is `home`, its
/// only JDKs are in `jdks`, and the programs in `bin` precede the real ones. It pins no JDK, so
/// that no test can reach the real download.
final class ScriptProject {
  static final Path SCRIPTS = Path.of("../../../scripts");

  final Map<String, String> environment = new HashMap<>();
  private final Path root;

  ScriptProject(Path directory) throws IOException {
    root = directory.toRealPath().resolve("a project");
    try (Stream<Path> files = Files.walk(SCRIPTS, 2)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        write("scripts/" + SCRIPTS.relativize(file), Files.readString(file));
      }
    }
    Files.writeString(
        path("scripts/lib/jdk.sh"),
        "installed_jdks() { printf '%s\\n' \"${JAVA_HOME:-}\" \"$PWD\"/jdks/*; }\n",
        StandardOpenOption.APPEND);
    write("scripts/lib/temurin.txt", "");
    write("pom.xml", "");
    Files.createDirectories(path("modules"));
    Files.createDirectories(path("jlink"));
    platform("Linux", "x86_64");
    freeSpace(5_000);
    script("bin/ldd", "echo 'ldd (GNU libc)'");
    script("bin/id", "exit 1");
    environment.put("PATH", path("bin") + ":" + System.getenv("PATH"));
    environment.put("HOME", path("home").toString());
  }

  /// Creates a project that also has `.ci/run`, which installs nothing and finds every tool.
  static ScriptProject withCi(Path directory) throws IOException {
    ScriptProject project = new ScriptProject(directory);
    project.jdk("jdks/25", "25", true);
    project.write(".ci/run", Files.readString(Path.of("../../../.ci/run")));
    project.write(".ci/install.sh", "install_node() { :; }\ninstall_tools() { :; }\n");
    project.write("scripts/lib/tools.txt", "sh dash scripts\n");
    project.write("scripts/lib/releases.txt", "1.0 abc 17\n");
    project.write("target/released/1.0/built", "");
    project.write("modules/testing/installation/nestjs/package.json", "");
    for (String tool : List.of("git", "node", "npm", "python3", "psql")) {
      project.script("bin/" + tool, "");
    }
    return project;
  }

  Path path(String name) {
    return root.resolve(name);
  }

  void platform(String system, String processor) throws IOException {
    script(
        "bin/uname", "if [ $1 = -s ]; then echo %s; else echo %s; fi".formatted(system, processor));
  }

  void freeSpace(long megabytes) throws IOException {
    script(
        "bin/df",
        "printf 'Header\\nmy disk 99000000 1 %d 90%%%% /a 1\\n'".formatted(megabytes << 10));
  }

  /// Creates an imitation of a JDK, whose `java` prints its arguments.
  Path jdk(String home, String version, boolean canLink) throws IOException {
    write(home + "/release", "JAVA_VERSION=\"" + version + "\"\n");
    script(home + "/bin/javac", "");
    script(home + "/bin/java", "echo \"java $*\"");
    script(home + "/bin/jlink", canLink ? "" : "echo 'Error: no modules'; exit 1");
    return path(home);
  }

  void script(String name, String commands) throws IOException {
    write(name, "#!/bin/sh\n" + commands + "\n");
  }

  /// Writes an executable file.
  void write(String name, String text) throws IOException {
    Files.createDirectories(path(name).getParent());
    Files.writeString(path(name), text);
    Files.setPosixFilePermissions(path(name), PosixFilePermissions.fromString("rwx------"));
  }

  /// Runs a shell command, checks its exit code, and returns its output.
  String run(int exitCode, String command) throws IOException, InterruptedException {
    ProcessBuilder builder = new ProcessBuilder("sh", "-c", command).directory(root.toFile());
    builder.environment().clear();
    builder.environment().putAll(environment);
    Process process = builder.redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertEquals(exitCode, process.waitFor(), output);
    return output;
  }

  static void assertContains(String expected, String output) {
    assertTrue(output.contains(expected), output);
  }
}
